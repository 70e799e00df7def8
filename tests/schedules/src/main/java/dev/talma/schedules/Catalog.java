package dev.talma.schedules;

import dev.talma.schedules.control.Schedule;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Finds the scenarios.
final class Catalog {
  /// These are names, because only the weaving class loader may load the classes.
  private static final List<String> CLASSES =
      List.of(
          "AskScenarios",
          "DeadlineScenarios",
          "DispatcherScenarios",
          "DurableScenarios",
          "EndScenarios",
          "InterruptScenarios",
          "LifeCycleScenarios",
          "MailboxScenarios",
          "MoveScenarios",
          "NameScenarios",
          "NoticeScenarios",
          "OtpScenarios",
          "ReceiveScenarios",
          "ReplyScenarios",
          "ShutdownScenarios",
          "StreamScenarios",
          "WorkflowScenarios");

  record Entry(Method method, Scenario settings) {
    String name() {
      return method.getName();
    }

    void run() {
      try {
        method.invoke(null);
      } catch (InvocationTargetException e) {
        Schedule.fail("the scenario has thrown " + e.getCause(), e.getCause());
      } catch (IllegalAccessException e) {
        Schedule.fail("the scenario or its class is not public", e);
      }
    }
  }

  private Catalog() {}

  /// {@return the scenarios whose whole name matches a regular expression, sorted by name}
  static List<Entry> find(ClassLoader loader, String names) throws ClassNotFoundException {
    List<Entry> found = new ArrayList<>();
    for (String name : CLASSES) {
      Class<?> type = loader.loadClass("dev.talma.schedules.scenarios." + name);
      for (Method method : type.getDeclaredMethods()) {
        Scenario settings = method.getAnnotation(Scenario.class);
        if (settings != null && method.getName().matches(names)) {
          found.add(new Entry(method, settings));
        }
      }
    }
    if (found.isEmpty()) {
      throw new IllegalArgumentException("No scenario has a name that matches " + names);
    }
    found.sort(Comparator.comparing(Entry::name));
    return found;
  }
}
