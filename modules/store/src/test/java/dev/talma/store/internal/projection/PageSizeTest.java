package dev.talma.store.internal.projection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PageSizeTest {
  private static int settled(long millisOfCall, long millisOfEvent) {
    PageSize size = PageSize.FIRST;
    for (int page = 0; page < 50; page++) {
      size =
          size.after(
              size.events(), Duration.ofMillis(millisOfCall + millisOfEvent * size.events()));
    }
    return size.events();
  }

  @Test
  @Tag("DA-20")
  void pagesFitTheTime() {
    assertEquals(2_000, settled(1, 0));
    assertEquals(50, settled(0, 5));
    assertEquals(2, settled(0, 1_000));
  }

  @Test
  @Tag("DA-20")
  void codeWithSlowCallsKeepsLargePages() {
    assertEquals(2_000, settled(400, 0));
  }

  @Test
  @Tag("DA-20")
  void shortPageDoesNotEnlargeTheNext() {
    assertEquals(16, PageSize.FIRST.after(1, Duration.ofMillis(1)).events());
  }
}
