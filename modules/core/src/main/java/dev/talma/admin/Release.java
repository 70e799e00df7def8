package dev.talma.admin;

import dev.talma.internal.support.SafeLog;
import dev.talma.plumbing.LogOnce;
import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;
import org.slf4j.LoggerFactory;

/// Identifies a build of Talma. A value that the build has not recorded is `unknown`.
///
/// The values come from a resource, because a folder of classes has no manifest, and a shaded jar has
/// the manifest of the application.
///
/// @param number the number of the release
/// @param commit the full id of the git commit
public record Release(String number, String commit) {
  private static final int SHORT_COMMIT = 8;
  private static final LogOnce GREETING = new LogOnce();

  /// The build that is running.
  public static final Release CURRENT = read();

  private static Release read() {
    var values = new Properties();
    try (InputStream in = Release.class.getResourceAsStream("release.properties")) {
      if (in != null) {
        values.load(in);
      }
    } catch (IOException _) {
      // a system must also start without the name of its release
    }
    return new Release(value(values, "release"), value(values, "commit"));
  }

  /// An IDE may copy the resource without replacing its placeholders.
  private static String value(Properties values, String key) {
    String value = values.getProperty(key, "");
    return value.isEmpty() || value.startsWith("$") ? "unknown" : value;
  }

  /// Logs the current release. Only the first call has an effect.
  public static void logOnce() {
    if (GREETING.isFirst()) {
      SafeLog.say(() -> LoggerFactory.getLogger("dev.talma").info("Talma release {}", CURRENT));
    }
  }

  /// {@return a text such as `7, commit 0a1b2c3d`}
  @Override
  public String toString() {
    return number + ", commit " + commit.substring(0, Math.min(SHORT_COMMIT, commit.length()));
  }
}
