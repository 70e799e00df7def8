package dev.talma.observer;

import dev.talma.ActorRef;
import dev.talma.plumbing.ActorInspection;
import dev.talma.plumbing.ActorInspection.Handled;
import dev.talma.plumbing.LiveActor;
import dev.talma.plumbing.SafeToString;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// Makes the strings of the page. The `toString` of a user's object may throw, block, or return a
/// long text.
final class PageStrings {
  /// Stands for the class of a message while an actor is in its initialization code.
  static final String INITIALIZATION = "its initialization code";

  private static final int MAX_LENGTH = 4_000;
  private static final int MAX_STACK = 20_000;

  /// The classes of the JDK and of Talma. The first other line of a stack is the program's own
  /// code.
  private static final Pattern LIBRARY =
      Pattern.compile(
          "(java|javax|jdk|sun)\\..*"
              + "|dev\\.talma\\.([A-Z]|(internal|plumbing|routing|spi|otp|store|cluster)\\.).*");

  private PageStrings() {}

  /// {@return the text of an object, cut after 4,000 characters}
  static String of(Object shown) {
    return text(shown, "toString", () -> SafeToString.cut(String.valueOf(shown), MAX_LENGTH));
  }

  private static String text(Object shown, String method, Supplier<String> text) {
    try {
      return TimeLimitedCalls.call(shown, text);
    } catch (ExecutionException e) {
      return shown.getClass().getName() + " (its " + method + " failed)";
    } catch (TimeoutException e) {
      return shown.getClass().getName() + " (its " + method + " does not return)";
    }
  }

  /// The texts of an exception.
  ///
  /// @param line the class and the message
  /// @param stack the stack trace
  record Thrown(String line, String stack) {}

  /// {@return the texts of an exception}
  static Thrown thrown(Throwable thrown) {
    return new Thrown(
        of(thrown),
        text(
            thrown,
            "printStackTrace",
            () -> {
              StringWriter text = new StringWriter();
              thrown.printStackTrace(new PrintWriter(text));
              return SafeToString.cut(text.toString(), MAX_STACK);
            }));
  }

  /// {@return the class name of a message in hand}
  static String classOf(Handled handled) {
    return handled.message() instanceof LiveActor.Initialization
        ? INITIALIZATION
        : handled.message().getClass().getName();
  }

  /// {@return a class name without its package}
  static String simpleName(String className) {
    return className.substring(className.lastIndexOf('.') + 1).replace('$', '.');
  }

  /// {@return the name of an actor, which contains the node if it is another node}
  static String name(ActorRef<?> actor) {
    return ActorInspection.of(actor).isPresent() ? actor.path() : actor.toString();
  }

  /// {@return the program's line in the stack of an actor, such as `, at
  /// shop.Bank.pay(Bank.java:42)`; empty if it is not known}
  static String place(List<StackTraceElement> stack) {
    return stack.stream()
        .filter(line -> !LIBRARY.matcher(line.getClassName()).matches())
        .findFirst()
        .or(() -> stack.stream().findFirst())
        .map(line -> ", at " + line)
        .orElse("");
  }

  /// {@return a sentence about the class of most waiting messages of an actor}
  static String most(ActorInspection actor) {
    return actor.waiting(SystemDiagnostics.MANY).entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(most -> "Most of them are " + simpleName(most.getKey()) + ".")
        .orElse("");
  }

  /// {@return a number with its unit, such as `1 message waits` or `1,200 messages wait`}
  static String count(int number, String one, String many) {
    return number == 1 ? "1 " + one : (number == 0 ? "No" : number(number)) + " " + many;
  }

  /// {@return a number with commas, such as `1,200`}
  static String number(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }
}
