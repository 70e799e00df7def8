package com.example.tickets;

import java.io.IOException;

public interface Bank {
  // Charges once for each key. Returns false if the card is declined.
  boolean charge(String key, String order) throws IOException;

  // Returns false if no such charge exists, and true if it is refunded now or was before.
  boolean refund(String key, String chargeKey) throws IOException;
}
