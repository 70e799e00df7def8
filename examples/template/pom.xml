<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent> <!-- ./talma new leaves out what is only in Talma's build -->
    <groupId>dev.talma</groupId>
    <artifactId>talma-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <groupId>com.example</groupId>
  <artifactId>my-app</artifactId>
  <version>1.0-SNAPSHOT</version>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip> <!-- only in Talma's build -->
    <talma.gate.groups>!long</talma.gate.groups> <!-- only in Talma's build -->
    <talma.version>0.1.0-SNAPSHOT</talma.version>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <main>com.example.Main</main> <!-- the class that mvn exec:exec runs, and its arguments -->
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.talma</groupId>
      <artifactId>talma-core</artifactId>
      <version>${talma.version}</version>
    </dependency>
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
      <version>1.6.10</version>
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
      <version>6.1.3</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin> <!-- finds a JDK 25, if JAVA_HOME or the PATH has an older one -->
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.3.0</version>
        <executions>
          <execution>
            <phase>none</phase> <!-- only in Talma's build: its JDK is new enough, and Error Prone needs it -->
            <goals>
              <goal>select-jdk-toolchain</goal>
            </goals>
            <configuration>
              <version>[25,)</version>
              <useJdk>Never</useJdk> <!-- or exec:exec would run the java of the PATH -->
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <argLine>--enable-native-access=ALL-UNNAMED</argLine> <!-- for SQLite -->
        </configuration>
      </plugin>
      <plugin> <!-- mvn compile exec:exec -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.8.1</version>
        <configuration>
          <executable>java</executable>
          <commandlineArgs>--enable-native-access=ALL-UNNAMED -cp %classpath ${main}</commandlineArgs>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
