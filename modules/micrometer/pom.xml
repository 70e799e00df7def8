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

  <artifactId>talma-micrometer</artifactId>
  <name>Talma for Micrometer</name>
  <description>Metrics of actor systems and cluster nodes for Micrometer.</description>

  <dependencies>
    <dependency>
      <groupId>dev.talma</groupId>
      <artifactId>talma-core</artifactId>
    </dependency>
    <!-- Only programs with a cluster need it, and they have it already. -->
    <dependency>
      <groupId>dev.talma</groupId>
      <artifactId>talma-cluster</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.talma</groupId>
      <artifactId>talma-store</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.talma</groupId>
      <artifactId>talma-workflow</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.talma</groupId>
      <artifactId>talma-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-registry-prometheus</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.prometheus</groupId>
      <artifactId>prometheus-metrics-exporter-httpserver</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- A parser for the text format of Prometheus. The excluded libraries read its binary format. -->
    <dependency>
      <groupId>org.hawkular.agent</groupId>
      <artifactId>prometheus-scraper</artifactId>
      <version>0.23.0.Final</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>io.prometheus.client</groupId>
          <artifactId>model</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
