<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
#if spring
  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>@spring-boot.version@</version>
    <relativePath/>
  </parent>
#end
  <groupId>com.example</groupId>
  <artifactId>my-app</artifactId>
  <version>1.0-SNAPSHOT</version>

  <properties>
    <talma.version>@talma.version@</talma.version>
#if kotlin
    <kotlin.version>@kotlin.version@</kotlin.version>
    <kotlin.compiler.jvmTarget>25</kotlin.compiler.jvmTarget>
#end
#if spring
    <java.version>25</java.version>
    <spring-boot.run.jvmArguments>--enable-native-access=ALL-UNNAMED</spring-boot.run.jvmArguments>
#end
#if plain
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
#end
  </properties>

  <dependencies>
    <dependency> <!-- keeps the state of durable actors -->
      <groupId>dev.talma</groupId>
      <artifactId>talma-store</artifactId>
      <version>${talma.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.talma</groupId>
      <artifactId>talma-workflow</artifactId>
      <version>${talma.version}</version>
    </dependency>
#if kotlin
    <dependency>
      <groupId>org.jetbrains.kotlin</groupId>
      <artifactId>kotlin-stdlib</artifactId>
      <version>${kotlin.version}</version>
    </dependency>
    <dependency> <!-- for a suspend function in a step -->
      <groupId>org.jetbrains.kotlinx</groupId>
      <artifactId>kotlinx-coroutines-core-jvm</artifactId>
      <version>1.11.0</version>
    </dependency>
#end
#if kotlin spring
    <dependency> <!-- Spring needs it -->
      <groupId>org.jetbrains.kotlin</groupId>
      <artifactId>kotlin-reflect</artifactId>
    </dependency>
#end
#if spring
    <dependency>
      <groupId>dev.talma</groupId>
      <artifactId>talma-spring-boot-starter</artifactId>
      <version>${talma.version}</version>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-webmvc</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.talma</groupId>
      <artifactId>talma-spring-boot-starter-test</artifactId>
      <version>${talma.version}</version>
      <scope>test</scope>
    </dependency>
#end
#if plain
    <dependency> <!-- GenServer, Supervisor, Registry, Task -->
      <groupId>dev.talma</groupId>
      <artifactId>talma-otp</artifactId>
      <version>${talma.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.talma</groupId>
      <artifactId>talma-cluster</artifactId>
      <version>${talma.version}</version>
    </dependency>
    <dependency> <!-- prints the log -->
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <version>@logback.version@</version>
    </dependency>
    <dependency>
      <groupId>dev.talma</groupId>
      <artifactId>talma-testkit-junit</artifactId>
      <version>${talma.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>@junit.version@</version>
      <scope>test</scope>
    </dependency>
#end
  </dependencies>

  <build>
#if kotlin
    <sourceDirectory>src/main/kotlin</sourceDirectory>
    <testSourceDirectory>src/test/kotlin</testSourceDirectory>
#end
    <plugins>
#if kotlin
      <plugin>
        <groupId>org.jetbrains.kotlin</groupId>
        <artifactId>kotlin-maven-plugin</artifactId>
        <version>${kotlin.version}</version>
        <executions>
          <execution>
            <id>compile</id>
            <goals>
              <goal>compile</goal>
            </goals>
          </execution>
          <execution>
            <id>test-compile</id>
            <goals>
              <goal>test-compile</goal>
            </goals>
          </execution>
        </executions>
#end
#if kotlin spring
        <configuration>
          <compilerPlugins>
            <plugin>spring</plugin> <!-- opens the classes that Spring extends -->
          </compilerPlugins>
        </configuration>
        <dependencies>
          <dependency>
            <groupId>org.jetbrains.kotlin</groupId>
            <artifactId>kotlin-maven-allopen</artifactId>
            <version>${kotlin.version}</version>
          </dependency>
        </dependencies>
#end
#if kotlin
      </plugin>
#end
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
#if plain
        <version>3.7.0</version>
#end
        <configuration>
          <argLine>--enable-native-access=ALL-UNNAMED</argLine> <!-- for SQLite -->
        </configuration>
      </plugin>
#if spring
      <plugin>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-maven-plugin</artifactId>
      </plugin>
#end
#if plain
      <plugin> <!-- mvn compile exec:exec -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.8.1</version>
        <configuration>
          <executable>${java.home}/bin/java</executable>
          <commandlineArgs>--enable-native-access=ALL-UNNAMED -cp %classpath com.example.MainKt</commandlineArgs>
        </configuration>
      </plugin>
#end
    </plugins>
  </build>
</project>
