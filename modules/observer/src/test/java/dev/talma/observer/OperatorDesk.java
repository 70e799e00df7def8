package dev.talma.observer;

import static dev.talma.support.Browsers.text;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.support.Browsers;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.openqa.selenium.Alert;
import org.openqa.selenium.By;
import org.openqa.selenium.OutputType;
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

  /// Presses a button as soon as it is there, and answers its prompts.
  void fill(String button, String... answers) {
    Await.until(
        button + " is there", SOON, () -> !browser.findElements(By.xpath(button)).isEmpty());
    browser.findElement(By.xpath(button)).click();
    for (String answer : answers) {
      dialog().sendKeys(answer);
      dialog().accept();
    }
  }

  Alert dialog() {
    Await.untilPasses(SOON, () -> assertDoesNotThrow(() -> browser.switchTo().alert()));
    return browser.switchTo().alert();
  }

  /// Accepts the question of the page, which must have some parts.
  void confirm(String... parts) {
    String question = dialog().getText();
    for (String part : parts) {
      assertTrue(question.contains(part), question);
    }
    dialog().accept();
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

  void picture(String name) throws IOException {
    Path folder = Files.createDirectories(Path.of("target/screenshots"));
    Files.write(folder.resolve(name + ".png"), browser.getScreenshotAs(OutputType.BYTES));
  }
}
