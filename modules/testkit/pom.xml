<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.talma</groupId>
    <artifactId>talma-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>talma-testkit</artifactId>
  <name>Talma testkit</name>
  <description>Probes, bounded awaits and virtual time to test actors without sleeping. Needs no test framework.</description>

  <properties>
    <!-- Some tests let the default patience pass. -->
    <talma.patience>PT3S</talma.patience>
    <talma.forks>3</talma.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.talma</groupId>
      <artifactId>talma-core</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.talma</groupId>
      <artifactId>talma-workflow</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>provided</scope> <!-- a simulation holds the log back, if the program has Logback -->
    </dependency>
  </dependencies>
</project>
