package com.example.tickets;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

final class FakeBank implements Bank {
  final Map<String, Boolean> isPaid = new ConcurrentHashMap<>();

  @Override
  public boolean charge(String key, String order) {
    isPaid.putIfAbsent(key, true);
    return true;
  }

  @Override
  public boolean refund(String key, String chargeKey) {
    return isPaid.replace(chargeKey, false) != null;
  }
}
