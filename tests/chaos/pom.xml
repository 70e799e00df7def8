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

  <artifactId>talma-tests-chaos</artifactId>
  <name>Talma chaos tests</name>
  <description>Clusters whose nodes are killed and paused, and whose connections break. Not published.</description>

  <properties>
    <talma.forks>3</talma.forks>
    <!-- The package faults first: the classes of the package chaos wait for each other. -->
    <talma.order>reversealphabetical</talma.order>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.talma</groupId>
      <artifactId>talma-cluster</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.talma</groupId>
      <artifactId>talma-testkit</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.talma</groupId>
      <artifactId>talma-tests-support</artifactId>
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
