package dev.talma.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Request;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestTypeArgumentsTest {
  interface Shop {}

  interface Query<R> extends Shop, Request<Shop, R> {}

  static class Search<T> implements Shop, Query<T> {}

  static class Names extends Search<List<String>> {}

  @SuppressWarnings("rawtypes") // the subject of the test
  static class Raw extends Search {}

  private static List<Class<?>> argumentsOf(Object request) {
    var found = RequestTypeArguments.of(request);
    return List.of(found.protocol(), found.answer());
  }

  @Test
  void argumentsPassThroughGenericSupertypes() {
    assertEquals(List.of(Shop.class, List.class), argumentsOf(new Names()));
    assertEquals(List.of(Shop.class, List.class), argumentsOf(new Names() {}));
  }

  @Test
  void openArgumentIsObject() {
    assertEquals(List.of(Shop.class, Object.class), argumentsOf(new Search<String>()));
    assertEquals(List.of(Shop.class, Object.class), argumentsOf(new Raw()));
    assertEquals(List.of(Object.class, Object.class), argumentsOf("no request"));
  }
}
