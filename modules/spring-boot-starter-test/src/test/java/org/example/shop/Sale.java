package org.example.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;

@Entity
class Sale {
  @Id @GeneratedValue Long id;
  String item;

  Sale() {}

  Sale(String item) {
    this.item = item;
  }
}
