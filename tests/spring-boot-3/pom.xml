<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>

  <!-- No module of the build: as an application, it takes its versions from Spring Boot. See ./run. -->
  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>3.5.16</version>
    <relativePath/>
  </parent>
  <groupId>dev.talma</groupId>
  <artifactId>talma-tests-spring-boot-3</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <modules>
    <module>starter</module>
    <module>starter-test</module>
  </modules>

  <properties>
    <java.version>25</java.version>
    <talma.version>0.1.0-SNAPSHOT</talma.version>
    <!-- The browser takes long, and other tests make its requests. -->
    <test>*Test,!GuardedObserverTest#operatorLogsInAndRetriesParkedWork</test>
    <argLine>-XX:TieredStopAtLevel=1 -Dtalma.patience=PT15S --enable-native-access=ALL-UNNAMED</argLine>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.talma</groupId>
      <artifactId>talma-spring-boot-starter-test</artifactId>
      <version>${talma.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.talma</groupId>
      <artifactId>talma-cluster</artifactId>
      <version>${talma.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.talma</groupId>
      <artifactId>talma-store</artifactId>
      <version>${talma.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.talma</groupId>
      <artifactId>talma-cron</artifactId>
      <version>${talma.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.talma</groupId>
      <artifactId>talma-workflow</artifactId>
      <version>${talma.version}</version>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-web</artifactId>
    </dependency>
    <dependency>
      <groupId>com.h2database</groupId>
      <artifactId>h2</artifactId>
    </dependency>
  </dependencies>

  <build>
    <testSourceDirectory>target/src/java</testSourceDirectory>
    <testResources>
      <testResource>
        <directory>target/src/resources</directory>
      </testResource>
    </testResources>
  </build>
</project>
