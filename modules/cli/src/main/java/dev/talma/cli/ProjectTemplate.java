package dev.talma.cli;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The files of a new project. They come from `examples/template`, which the build copies into the jar.
record ProjectTemplate(
    String name, String group, String packageName, boolean kotlin, boolean spring, boolean gradle) {
  private static final String VARIANTS = "variants/";
  private static final String OWN_BUILD = "only in Talma's build";

  /// The lines after `#if kotlin spring` stay if the project is all that these words say.
  private static final Pattern CHOICE = Pattern.compile("(?ms)^ *#if ([a-z ]+)\n(.*?)^ *#end\n");

  private static final Pattern GAP = Pattern.compile("@[a-z.-]+@|(<groupId>)?com\\.example|my-app");

  boolean isDefault() {
    return !kotlin && !spring && !gradle;
  }

  String test() {
    return gradle ? "gradle test" : "mvn test";
  }

  String run() {
    if (gradle) {
      return spring ? "gradle -q bootRun" : "gradle -q run";
    }
    return spring ? "mvn -q spring-boot:run" : "mvn -q compile exec:exec";
  }

  /// {@return the text of each file, by its path in the project}
  Map<String, String> files() throws IOException {
    Map<String, String> gaps =
        new HashMap<>(Map.of("@test@", test(), "@run@", run(), "@group@", group, "my-app", name));
    gaps.put("com.example", packageName);
    gaps.put("<groupId>com.example", "<groupId>" + group);
    versions().forEach((key, version) -> gaps.put("@" + key + "@", version.toString()));
    Map<String, String> files = new HashMap<>(ManualCopy.files());
    for (String source : Stream.concat(buildFiles(), sources()).toList()) {
      files.put(
          pathOf(source),
          GAP.matcher(chosenLines(resource("template/" + source)))
              .replaceAll(
                  gap -> Matcher.quoteReplacement(gaps.getOrDefault(gap.group(), gap.group()))));
    }
    return files;
  }

  static Properties versions() throws IOException {
    var versions = new Properties();
    versions.load(new StringReader(resource("versions.properties")));
    return versions;
  }

  private Stream<String> buildFiles() {
    if (isDefault()) {
      return Stream.of("pom.xml", "README.md", "gitignore");
    }
    return Stream.concat(
            Stream.of("gitignore", "README.md"),
            gradle ? Stream.of("build.gradle.kts", "settings.gradle.kts") : Stream.of("maven.xml"))
        .map(VARIANTS::concat);
  }

  private Stream<String> sources() {
    List<String> classes = new ArrayList<>(List.of("Counter", "Welcome"));
    classes.addAll(spring ? List.of("Application", "ApplicationTest") : List.of("Main"));
    if (!spring) {
      classes.addAll(
          kotlin
              ? List.of("MainTest")
              : List.of("Rehearse", "CounterTest", "FaultsTest", "WelcomeTest"));
    } else if (!kotlin) {
      classes.add("ApplicationController");
    }
    String settings =
        spring
            ? VARIANTS + "src/main/resources/application.properties"
            : "src/main/resources/logback.xml";
    return Stream.concat(classes.stream().map(this::sourceOf), Stream.of(settings));
  }

  private String sourceOf(String type) {
    return (kotlin || type.startsWith("Application") ? VARIANTS : "")
        + (type.endsWith("Test") ? "src/test/" : "src/main/")
        + (kotlin ? "kotlin/com/example/" + type + ".kt" : "java/com/example/" + type + ".java");
  }

  private String pathOf(String source) {
    return source
        .replace(VARIANTS, "")
        .replace("maven.xml", "pom.xml")
        .replace("gitignore", ".gitignore")
        .replace("com/example", packageName.replace('.', '/'));
  }

  private String chosenLines(String text) {
    var kind =
        Set.of(
            kotlin ? "kotlin" : "java", spring ? "spring" : "plain", gradle ? "gradle" : "maven");
    return CHOICE
        .matcher(text)
        .replaceAll(part -> kind.containsAll(List.of(part.group(1).split(" "))) ? "$2" : "")
        .replaceAll(" *<parent>.*" + OWN_BUILD + "(?s:.*?)</parent>\n", "")
        .replaceAll(".*" + OWN_BUILD + ".*\n", "");
  }

  static String resource(String path) throws IOException {
    try (var in = Objects.requireNonNull(ProjectTemplate.class.getResourceAsStream(path), path)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
    }
  }
}
