package dev.talma.observer;

import static dev.talma.support.Browsers.all;
import static dev.talma.support.Browsers.text;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.support.Browsers;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;

/// The base of tests that use the page in a real browser. Pictures go to `target/screenshots`.
abstract class OperatorDesk {
  static final Duration SOON = Duration.ofSeconds(40);

  final ChromeDriver browser = Browsers.browser();
  final LoggedErrors log = new LoggedErrors(Level.INFO);

  @AfterEach
  void close() {
    browser.quit();
    log.close();
  }

  /// Waits until the page has shown the link. Without that, a test would read the former view.
  void go(String link) {
    browser.executeAsyncScript(
        """
        const [link, done] = arguments;
        if (location.hash === link) return done();
        addEventListener("hashchange", () => done(), { once: true });
        location.hash = link;
        """,
        link);
  }

  /// Presses a button, and confirms its question.
  void press(String button) {
    fill(button);
    confirm();
  }

  /// Presses a button as soon as it is there. If there are answers, types them into the fields of its
  /// dialog, and submits that.
  void fill(String button, String... answers) {
    Await.until(
        button + " is there", SOON, () -> !browser.findElements(By.xpath(button)).isEmpty());
    browser.findElement(By.xpath(button)).click();
    if (answers.length > 0) {
      List<WebElement> fields = dialog().findElements(By.tagName("input"));
      for (int i = 0; i < answers.length; i++) {
        fields.get(i).sendKeys(Keys.chord(Keys.CONTROL, "a"), answers[i]);
      }
      confirm();
    }
  }

  private WebElement dialog() {
    Await.until("a dialog is open", SOON, () -> !all(browser, "dialog:modal form").isEmpty());
    return browser.findElement(By.cssSelector("dialog:modal form"));
  }

  /// Accepts the question of the page, which must have some parts.
  void confirm(String... parts) {
    WebElement dialog = dialog();
    String question = dialog.getText();
    for (String part : parts) {
      assertTrue(question.contains(part), question);
    }
    dialog.findElement(By.cssSelector("[type=submit]")).click();
  }

  /// Types into a filter of the list of workflows.
  void filter(String field, String text) {
    fill("//button[.='Filters']");
    browser.findElement(By.name(field)).sendKeys(text);
  }

  void shows(String selector, String... parts) {
    Await.untilPasses(
        SOON,
        () -> {
          String shown = text(browser, selector);
          for (String part : parts) {
            assertTrue(shown.contains(part), part + " is not in:\n" + shown);
          }
        });
  }

  void resize(int width) {
    browser.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", 700, "deviceScaleFactor", 1, "mobile", false));
  }

  /// Whether an expression of JavaScript is true.
  boolean holds(String condition) {
    return Objects.equals(true, browser.executeScript("return " + condition));
  }

  /// Waits until the page has asked several further questions, and so has had time to change its lists.
  void awaitPulses() {
    browser.executeScript("performance.clearResourceTimings()");
    Await.until(
        "the page has asked again",
        SOON,
        () -> holds("performance.getEntriesByType('resource').length >= 4"));
  }

  /// Lets the server act on the next change, and then drops its reply.
  void loseNextReply() {
    browser.executeScript(
        """
        const real = window.fetch;
        window.fetch = async (address, request) => {
          const response = await real(address, request);
          if (!("Talma-Change" in request.headers)) return response;
          window.fetch = real;
          throw new TypeError("Failed to fetch");
        };
        """);
  }

  void picture(String name) throws IOException {
    Path folder = Files.createDirectories(Path.of("target/screenshots"));
    Files.write(folder.resolve(name + ".png"), browser.getScreenshotAs(OutputType.BYTES));
  }
}
