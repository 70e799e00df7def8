package dev.talma.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.OptionalDouble;

/// The machine and the JDK of a measurement.
///
/// @param date the date and time
/// @param jdk the version and the vendor of the JDK
/// @param processor the name of the processor, if it is known
/// @param cores the number of cores
/// @param system the operating system
/// @param wakeUp the time that the machine needs to wake a parked thread
/// @param otp the release of Erlang/OTP, such as `29`, if the machine has one
record Machine(
    String date,
    String jdk,
    String processor,
    int cores,
    String system,
    WakeUp wakeUp,
    Optional<String> otp) {

  /// {@return the data of this machine} Takes almost a second, for the measurement of the wake-up
  /// time.
  static Machine here() throws InterruptedException {
    return new Machine(
        LocalDateTime.now(ZoneId.systemDefault())
            .format(DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm")),
        "%s %s".formatted(System.getProperty("java.vendor"), Runtime.version()),
        processorName(),
        Runtime.getRuntime().availableProcessors(),
        "%s %s %s"
            .formatted(
                System.getProperty("os.name"),
                System.getProperty("os.version"),
                System.getProperty("os.arch")),
        WakeUp.measure(),
        otpRelease());
  }

  private static Optional<String> otpRelease() {
    String print = "io:put_chars(erlang:system_info(otp_release)), halt().";
    try (var output =
        new ProcessBuilder("erl", "-noshell", "-eval", print).start().inputReader(UTF_8)) {
      return output.lines().findFirst();
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private static String processorName() {
    try (var lines = Files.lines(Path.of("/proc/cpuinfo"))) {
      return lines
          .filter(line -> line.startsWith("model name"))
          .map(line -> line.substring(line.indexOf(':') + 1).strip())
          .findFirst()
          .orElse("processor unknown");
    } catch (IOException _) {
      return "processor unknown";
    }
  }

  /// {@return the load average, if the machine is busy}
  static OptionalDouble disturbance() {
    var bean = ManagementFactory.getOperatingSystemMXBean();
    double load = bean.getSystemLoadAverage();
    return load > 0.5 * bean.getAvailableProcessors()
        ? OptionalDouble.of(load)
        : OptionalDouble.empty();
  }
}
