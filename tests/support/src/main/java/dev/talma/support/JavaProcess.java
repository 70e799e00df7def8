package dev.talma.support;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Starts main classes of the tests in new processes.
public final class JavaProcess {
  private JavaProcess() {}

  /// {@return a new JVM with a small heap, which runs the main method of a class} The caller must
  /// read the output of the JVM. The JVM has the same log settings as this process.
  ///
  /// @param main the class
  /// @param errors the destination of the JVM's error output
  /// @param args the arguments
  /// @throws IOException if no process can be started
  public static Process start(Class<?> main, ProcessBuilder.Redirect errors, String... args)
      throws IOException {
    return start(System.getProperty("java.class.path"), main, errors, args);
  }

  /// {@return a new JVM with another class path} Otherwise as [#start(Class,
  /// ProcessBuilder.Redirect, String...)].
  ///
  /// @param classPath the class path
  /// @param main the class
  /// @param errors the destination of the JVM's error output
  /// @param args the arguments
  /// @throws IOException if no process can be started
  public static Process start(
      String classPath, Class<?> main, ProcessBuilder.Redirect errors, String... args)
      throws IOException {
    return new ProcessBuilder(command(classPath, main, args)).redirectError(errors).start();
  }

  /// {@return the command that starts such a JVM}
  ///
  /// @param classPath the class path
  /// @param main the class
  /// @param args the arguments
  public static List<String> command(String classPath, Class<?> main, String... args) {
    Tier.rejectIfQuick("a JVM");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote"));
    command.add("-XX:MetaspaceSize=128m"); // or the loading of classes causes full collections
    command.add("--enable-native-access=ALL-UNNAMED");
    for (String property : List.of("logback.configurationFile", "talma.log", "talma.patience")) {
      String value = System.getProperty(property);
      if (value != null) {
        command.add("-D" + property + "=" + value);
      }
    }
    command.addAll(List.of("-cp", classPath, main.getName()));
    command.addAll(List.of(args));
    return command;
  }

  /// {@return the builder of a JVM that gets the URL of its database in the variable `DATABASE_URL`}
  public static ProcessBuilder onDatabase(String url, Class<?> main, String... args) {
    var builder = new ProcessBuilder(command(System.getProperty("java.class.path"), main, args));
    builder.environment().put("DATABASE_URL", url);
    return builder;
  }
}
