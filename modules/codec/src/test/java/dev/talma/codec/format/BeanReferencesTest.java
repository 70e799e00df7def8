package dev.talma.codec.format;

import static dev.talma.codec.format.LazyGettersTest.paths;
import static dev.talma.codec.format.Versions.assertFails;
import static dev.talma.codec.format.Versions.plain;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonManagedReference;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.talma.codec.format.json.CodecCheck;
import dev.talma.codec.format.types.JacksonSwitch;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/// A field that refers to another bean must come back, or the error says how to declare it.
@ParameterizedClass
@ValueSource(ints = {2, 3})
@Tag("CC-13")
class BeanReferencesTest {
  @Parameter int version;

  static class Customer {
    @JsonManagedReference public Set<Order> orders = new HashSet<>();
  }

  static class Order {
    public int number;
    @JsonBackReference public Customer customer;

    @JsonManagedReference("lines")
    public List<Line> lines = new ArrayList<>();
  }

  static class Line {
    public int count;

    @JsonBackReference("lines")
    public Order order;
  }

  @BeforeEach
  void turnOn() {
    ReleasedBeans.useJackson(version);
  }

  @AfterEach
  void turnOff() {
    JacksonSwitch.turnOff();
  }

  private static Customer customer() {
    var customer = new Customer();
    for (int i = 0; i < 20; i++) {
      var order = new Order();
      order.number = i / 2;
      order.customer = customer;
      var line = new Line();
      line.order = order;
      order.lines.add(line);
      customer.orders.add(order);
    }
    return customer;
  }

  @Test
  void childrenInsideTheirParentComeBack() {
    assertEquals(List.of(), new CodecCheck().check(Customer.class, "the state", true));
    assertFalse(plain(Customer.class).snapshot(customer(), false).orElseThrow().hasChanged());
    for (UnaryOperator<Object> path : paths(Customer.class)) {
      var copy = (Customer) path.apply(customer());
      assertEquals(20, copy.orders.size());
      for (Order each : copy.orders) {
        assertSame(copy, each.customer);
        assertSame(each, each.lines.getFirst().order);
      }
    }
  }

  @Test
  void childIsRejectedIfItsParentIsNotStoredWithIt() {
    Order order = customer().orders.iterator().next();
    var json = plain(Order.class);
    String advice = "set customer to that parent";
    assertFails(IllegalArgumentException.class, advice, () -> json.writeState(order));
    assertFails(
        IllegalArgumentException.class, advice, () -> json.values().forResults().write(order));
    order.customer = null;
    paths(Order.class).forEach(it -> assertNull(((Order) it.apply(order)).customer));
  }

  static class Folder {
    public List<Page> pages = new ArrayList<>();
  }

  static class Page {
    public int number;
    @JsonIgnore public Folder folder;
  }

  @Test
  void errorAboutAnIgnoredParentAdvisesThePairOfReferences() {
    var page = new Page();
    page.folder = new Folder();
    page.folder.pages.add(page);
    assertFails(
        IllegalArgumentException.class,
        "before the field folder, and @JsonManagedReference before Folder.pages",
        () -> plain(Folder.class).writeState(page.folder));
  }

  static class Address {
    public String city;
  }

  static class Person {
    public String name = "Ada";
    @JsonUnwrapped public Address address;
  }

  @Test
  void errorAboutAnUnwrappedNullAdvisesAnInitialValue() {
    var person = new Person();
    assertFails(
        IllegalArgumentException.class,
        "Initialize the field address with a new Address",
        () -> plain(Person.class).writeState(person));
    person.address = new Address();
    paths(Person.class).forEach(it -> assertNull(((Person) it.apply(person)).address.city));
  }
}
