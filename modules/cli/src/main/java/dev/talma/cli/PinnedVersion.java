package dev.talma.cli;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A fixed version of Talma, and the Maven repository into which `./talma publish` has put it.
record PinnedVersion(String version, URI repository) {
  private static final Pattern SCHEME = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]*://.*|file:.*");

  /// The first part of a path that `./talma publish` rejects, too.
  private static final Pattern HOST =
      Pattern.compile("(localhost|[^./\\\\][^/\\\\]*\\.[^/\\\\]*|[^/\\\\]*:\\d+)(/.*)?");

  /// @param repository a URL, or the path of a folder
  static PinnedVersion of(String version, String repository) {
    if (version.endsWith("-SNAPSHOT")) {
      throw CommandFailure.wrongUse(
          "--repository needs a fixed version, but this jar has the version "
              + version
              + ". Run ./talma new, or use the talma-cli that ./talma publish has deployed");
    }
    if (repository.isBlank()) {
      throw CommandFailure.wrongUse("--repository needs a URL or a folder");
    }
    if (!SCHEME.matcher(repository).matches()) {
      if (HOST.matcher(repository).matches()) {
        throw CommandFailure.wrongUse(
            "%s looks like a host. Begin a URL with https:// or http://. For a folder, write ./%1$s"
                .formatted(repository));
      }
      return new PinnedVersion(version, Path.of(repository).toAbsolutePath().normalize().toUri());
    }
    URI url;
    try {
      url = new URI(repository);
    } catch (URISyntaxException e) {
      throw CommandFailure.wrongUse("--repository has no valid URL: " + e.getReason());
    }
    if (String.valueOf(url.getRawAuthority()).contains("@")) {
      throw CommandFailure.wrongUse(
          "do not put a user or a password into the URL, because the project would contain it. Put"
              + " them into Maven's settings.xml, as the server with the id \"talma\"");
    }
    return new PinnedVersion(version, url);
  }

  /// {@return the text of a `pom.xml` or a `build.gradle.kts`, with this version and repository} Any
  /// other file stays as it is.
  String applyTo(String path, String text) {
    return switch (path) {
      case "pom.xml" ->
          text.replaceFirst("(?<=<talma.version>)[^<]*", version)
              .replaceFirst("(?m)^  <dependencies>", Matcher.quoteReplacement(forMaven()) + "$0");
      case "build.gradle.kts" ->
          text.replaceFirst("(?<=dev.talma:talma-bom:)[^\"]*", version)
              .replaceFirst("mavenLocal .*", Matcher.quoteReplacement(forGradle()));
      default -> text;
    };
  }

  private String forMaven() {
    return """
      <repositories>
        <repository> <!-- a password belongs into settings.xml, as the server with this id -->
          <id>talma</id>
          <url>%s</url>
        </repository>
      </repositories>

    """
        .formatted(repository.toString().replace("&", "&amp;"));
  }

  private String forGradle() {
    boolean isInsecure = "http".equals(repository.getScheme());
    return """
    maven {
            name = "talma"
            url = uri("%s")%s
            // For a password, set talmaUsername and talmaPassword in ~/.gradle/gradle.properties.
            if (providers.gradleProperty("talmaUsername").isPresent) credentials(PasswordCredentials::class)
            content { includeGroup("dev.talma") }
        }\
    """
        .formatted(
            repository.toString().replace("$", "\\$"),
            isInsecure ? "\n        isAllowInsecureProtocol = true" : "");
  }
}
