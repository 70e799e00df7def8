package dev.talma.benchmarks.durable;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// A shopping cart with the same values as a record and as a bean.
final class Carts {
  /// An item has about 100 bytes of JSON.
  private static final int ITEMS_PER_KB = 10;

  enum Status {
    OPEN,
    PAID
  }

  record Item(String sku, String title, int quantity, BigDecimal price, Status status) {}

  record Cart(String owner, long version, Instant changed, List<Item> items) {}

  public static final class ItemBean {
    private String sku = "";
    private String title = "";
    private int quantity;
    private BigDecimal price = BigDecimal.ZERO;
    private Status status = Status.OPEN;

    public String getSku() {
      return sku;
    }

    public void setSku(String sku) {
      this.sku = sku;
    }

    public String getTitle() {
      return title;
    }

    public void setTitle(String title) {
      this.title = title;
    }

    public int getQuantity() {
      return quantity;
    }

    public void setQuantity(int quantity) {
      this.quantity = quantity;
    }

    public BigDecimal getPrice() {
      return price;
    }

    public void setPrice(BigDecimal price) {
      this.price = price;
    }

    public Status getStatus() {
      return status;
    }

    public void setStatus(Status status) {
      this.status = status;
    }
  }

  public static final class CartBean {
    private String owner = "";
    private long version;
    private Instant changed = Instant.EPOCH;
    private List<ItemBean> items = new ArrayList<>();

    public String getOwner() {
      return owner;
    }

    public void setOwner(String owner) {
      this.owner = owner;
    }

    public long getVersion() {
      return version;
    }

    public void setVersion(long version) {
      this.version = version;
    }

    public Instant getChanged() {
      return changed;
    }

    public void setChanged(Instant changed) {
      this.changed = changed;
    }

    public List<ItemBean> getItems() {
      return items;
    }

    public void setItems(List<ItemBean> items) {
      this.items = items;
    }
  }

  private Carts() {}

  /// @param size the size of the cart's JSON, in kB
  static Cart record(int size) {
    List<Item> items = IntStream.range(0, size * ITEMS_PER_KB).mapToObj(Carts::item).toList();
    return new Cart("ada", 0, Instant.parse("2027-01-01T10:00:00Z"), items);
  }

  private static Item item(int number) {
    return new Item(
        "sku-" + (100_000 + number),
        "A product of the shop " + number,
        1 + number % 5,
        BigDecimal.valueOf(1_999 + number, 2),
        Status.OPEN);
  }

  /// @param size the size of the cart's JSON, in kB
  static CartBean bean(int size) {
    Cart cart = record(size);
    var bean = new CartBean();
    bean.setOwner(cart.owner);
    bean.setChanged(cart.changed);
    for (Item item : cart.items) {
      var copy = new ItemBean();
      copy.setSku(item.sku);
      copy.setTitle(item.title);
      copy.setQuantity(item.quantity);
      copy.setPrice(item.price);
      copy.setStatus(item.status);
      bean.getItems().add(copy);
    }
    return bean;
  }
}
