<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd"
         child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>

  <!-- The BOM has the versions of the published modules, and the data that Maven Central asks for. -->
  <parent>
    <groupId>dev.talma</groupId>
    <artifactId>talma-bom</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>modules/bom/pom.xml</relativePath>
  </parent>

  <artifactId>talma-parent</artifactId>
  <packaging>pom</packaging>

  <name>Talma</name>
  <description>An actor framework for Java 25: typed actors on virtual threads, with OTP's supervision.</description>

  <!-- The modules that the quick tier builds. The profile "all-modules" has the others. -->
  <modules>
    <module>modules/bom</module>
    <module>modules/core</module>
    <module>modules/testkit</module>
    <module>modules/testkit-junit</module>
    <module>modules/otp</module>
    <module>modules/workflow</module>
    <module>modules/cron</module>
    <module>modules/codec</module>
    <module>modules/store</module>
    <module>modules/cluster</module>
    <module>modules/observer</module> <!-- early, because tests/library waits for it -->
    <module>modules/micrometer</module>
    <module>modules/opentelemetry</module>
    <module>examples/gallery</module>
    <module>examples/manual</module>
    <module>tests/support</module>
    <module>tests/library</module>
  </modules>

  <properties>
    <!-- The number of the release that this code is, or will become. -->
    <talma.release>15</talma.release>

    <!-- How many JVMs run the test classes of a module side by side. A module whose tests mostly wait
         sets more. -->
    <talma.forks>1</talma.forks>
    <!-- The tests of a module that the gate adds to the quick tier. A module without quick tests sets !long. -->
    <talma.gate.groups>(gate | setups) &amp; !long</talma.gate.groups>
    <!-- The packages of two parts of the deep tier, below dev/talma. The part "cluster" has all others. -->
    <talma.deep.durable>durable|store|upgrade|cluster/engines|cluster/moves</talma.deep.durable>
    <talma.deep.workflows>actors|docs|workflows?</talma.deep.workflows>
    <!-- The limits for one JVM with tests, and for one test method, in seconds; 0 for none in the first. -->
    <talma.fork.timeout>1800</talma.fork.timeout>
    <talma.test.timeout>60</talma.test.timeout>
    <!-- The first seed of random tests. It is fixed, so that each run tests the same cases; ./talma soak
         takes a new one. -->
    <talma.seed>1</talma.seed>
    <!-- How long the testkit waits for what a test expects. A busy machine needs more than the default. -->
    <talma.patience>PT15S</talma.patience>
    <!-- Options for the JVMs of the tests. -->
    <talma.jvm/>
    <!-- Further options, which ./talma chooses for the machine. -->
    <talma.jvm.local/>

    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.reporting.outputEncoding>UTF-8</project.reporting.outputEncoding>

    <!-- A module that is not published sets maven.deploy.skip. -->
    <maven.install.skip>${maven.deploy.skip}</maven.install.skip>
    <maven.source.skip>${maven.deploy.skip}</maven.source.skip>
    <maven.javadoc.skip>${maven.deploy.skip}</maven.javadoc.skip>

    <maven.build.timestamp.format>yyyyMMddHHmmss</maven.build.timestamp.format>
    <maven.compiler.release>25</maven.compiler.release>
    <!-- What javac checks. A module that has to be milder says so, with the reason, in its own pom. -->
    <talma.lint>all</talma.lint>

    <!-- Where a build leaves its files. ./talma uses another place, so that it and Maven by hand
         never stand on each other's classes. -->
    <talma.target>target</talma.target>

    <!-- JaCoCo puts its agent here; without JaCoCo it has to be empty, not undefined. -->
    <argLine/>

    <slf4j.version>2.0.20</slf4j.version>
    <jspecify.version>1.0.1</jspecify.version>
    <logback.version>1.6.10</logback.version>
    <junit.version>6.1.3</junit.version>
    <reactive-streams.version>1.0.4</reactive-streams.version>
    <archunit.version>1.5.1</archunit.version>
    <jcstress.version>0.16</jcstress.version>
    <jmh.version>1.37</jmh.version>
    <pekko.version>2.1.0</pekko.version>
    <pekko-persistence-jdbc.version>2.0.0</pekko-persistence-jdbc.version>
    <jackson.version>3.3.1</jackson.version>
    <jackson2.version>2.23.1</jackson2.version>
    <lombok.version>1.18.48</lombok.version>
    <kotlin.version>2.4.21</kotlin.version> <!-- the release that Spring Boot manages -->
    <microraft.version>0.9</microraft.version>
    <cron-utils.version>9.2.1</cron-utils.version>
    <netty.version>4.2.22.Final</netty.version>
    <scalecube.version>2.7.10</scalecube.version>
    <shade.version>3.6.2</shade.version>
    <reactor.version>3.9.1</reactor.version>
    <micrometer.version>1.18.1</micrometer.version>
    <prometheus.version>1.10.0</prometheus.version>
    <spring-boot.version>4.2.1</spring-boot.version>
    <spring-framework.version>7.1.1</spring-framework.version>
    <sqlite.version>3.55.0.0</sqlite.version>
    <picocli.version>4.7.7</picocli.version>
    <selenium.version>4.55.0</selenium.version>
    <postgresql.version>42.7.15</postgresql.version>
    <mariadb.version>4.0.0</mariadb.version>
    <dbos.version>1.1.0-m6</dbos.version>
    <checker-qual.version>4.5.0</checker-qual.version>
    <fabric8.version>8.0.0</fabric8.version>
    <hikari.version>7.1.0</hikari.version>
    <opentelemetry.version>1.69.1</opentelemetry.version>
    <opentelemetry-proto.version>1.12.0-alpha</opentelemetry-proto.version>
    <!-- Every warning of Error Prone fails the build too. Off for all is only what argues with the kind
         of code this is; a single place that is right as it is has @SuppressWarnings with a reason.
         DoNotCallSuggester: takes an unfinished method for a forbidden one.
         IfChainToSwitch, RefactorSwitch: a matter of style.
         MixedMutabilityReturnType: rejects List.of() for an empty result that callers only read.
         ReferenceEquality: actors, envelopes and queue nodes are the same or not, never equal.
         StringSplitter: asks for another library's.
         ThreadPriorityCheck: means Thread.yield, which a wait for another thread's next store needs. -->
    <errorprone.checks>-Xep:DoNotCallSuggester:OFF -Xep:IfChainToSwitch:OFF -Xep:MixedMutabilityReturnType:OFF -Xep:RefactorSwitch:OFF -Xep:ReferenceEquality:OFF -Xep:StringSplitter:OFF -Xep:ThreadPriorityCheck:OFF</errorprone.checks>
    <!-- Tests declare protocols of which they use a part, and send what nobody waits for. Theirs are
         tables of calls, causes that are thrown in one place and looked for in another, and methods
         that stand for a null of any type. -->
    <errorprone.checks.test>-Xep:ArrayRecordComponent:OFF -Xep:ExposedPrivateType:OFF -Xep:StaticAssignmentOfThrowable:OFF -Xep:TypeParameterUnusedInFormals:OFF -Xep:FutureReturnValueIgnored:OFF -Xep:UnusedMethod:OFF -Xep:UnusedVariable:OFF -Xep:NullAway:OFF</errorprone.checks.test>
    <!-- The paths of the tests that Error Prone skips. The gate names those of the last release. -->
    <talma.released.tests>none</talma.released.tests>
    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <google-java-format.version>2.0.0</google-java-format.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>dev.talma</groupId>
        <artifactId>talma-tests-support</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.talma</groupId>
        <artifactId>talma-examples</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>tools.jackson.core</groupId>
        <artifactId>jackson-core</artifactId>
        <version>${jackson.version}</version>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-handler</artifactId>
        <version>${netty.version}</version>
      </dependency>
      <dependency>
        <groupId>io.scalecube</groupId>
        <artifactId>scalecube-cluster</artifactId>
        <version>${scalecube.version}</version>
      </dependency>
      <dependency>
        <groupId>io.projectreactor</groupId>
        <artifactId>reactor-core</artifactId>
        <version>${reactor.version}</version>
      </dependency>
      <dependency>
        <groupId>io.microraft</groupId>
        <artifactId>microraft</artifactId>
        <version>${microraft.version}</version>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-core</artifactId>
        <version>${micrometer.version}</version>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-registry-prometheus</artifactId>
        <version>${micrometer.version}</version>
      </dependency>
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>prometheus-metrics-exporter-httpserver</artifactId>
        <version>${prometheus.version}</version>
      </dependency>
      <dependency>
        <groupId>org.xerial</groupId>
        <artifactId>sqlite-jdbc</artifactId>
        <version>${sqlite.version}</version>
      </dependency>
      <dependency>
        <groupId>org.postgresql</groupId>
        <artifactId>postgresql</artifactId>
        <version>${postgresql.version}</version>
      </dependency>
      <dependency>
        <groupId>io.opentelemetry</groupId>
        <artifactId>opentelemetry-bom</artifactId>
        <version>${opentelemetry.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.opentelemetry.proto</groupId>
        <artifactId>opentelemetry-proto</artifactId>
        <version>${opentelemetry-proto.version}</version>
      </dependency>
      <dependency>
        <groupId>org.seleniumhq.selenium</groupId>
        <artifactId>selenium-chrome-driver</artifactId>
        <version>${selenium.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.reactivestreams</groupId>
        <artifactId>reactive-streams-tck-flow</artifactId>
        <version>${reactive-streams.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jcstress</groupId>
        <artifactId>jcstress-core</artifactId>
        <version>${jcstress.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-actor-typed_2.13</artifactId>
        <version>${pekko.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-remote_2.13</artifactId>
        <version>${pekko.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-serialization-jackson_2.13</artifactId>
        <version>${pekko.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-persistence-typed_2.13</artifactId>
        <version>${pekko.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-persistence-query_2.13</artifactId>
        <version>${pekko.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-persistence-jdbc_2.13</artifactId>
        <version>${pekko-persistence-jdbc.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <directory>${project.basedir}/${talma.target}</directory>

    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <skipIfEmpty>true</skipIfEmpty>
            <archive>
              <manifestEntries>
                <Implementation-Title>${project.name}</Implementation-Title>
                <Implementation-Version>${project.version}</Implementation-Version>
                <Talma-Release>${talma.release}</Talma-Release>
                <Talma-Commit>${talma.commit}</Talma-Commit>
              </manifestEntries>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <compilerArgs>
              <arg>-Xlint:${talma.lint}</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <!-- @{…} is read when the tests start, after JaCoCo has put its agent there. -->
            <argLine>@{argLine} ${talma.jvm} ${talma.jvm.local} -Dtalma.seed=${talma.seed} -Dtalma.patience=${talma.patience} -Xshare:auto -Djava.awt.headless=true --enable-native-access=ALL-UNNAMED</argLine>
            <forkCount>${talma.forks}</forkCount>
            <runOrder>alphabetical</runOrder>
            <trimStackTrace>false</trimStackTrace>
            <!-- A test that hangs is a failure that names itself, with the threads' stacks. -->
            <forkedProcessTimeoutInSeconds>${talma.fork.timeout}</forkedProcessTimeoutInSeconds>
            <systemPropertyVariables>
              <logback.configurationFile>${maven.multiModuleProjectDirectory}/tests/support/logback-test.xml</logback.configurationFile>
            </systemPropertyVariables>
            <properties>
              <configurationParameters>
                junit.jupiter.execution.timeout.default = ${talma.test.timeout} s
                junit.jupiter.execution.timeout.mode = disabled_on_debug
                junit.jupiter.execution.timeout.threaddump.enabled = true
              </configurationParameters>
            </properties>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-source-plugin</artifactId>
          <version>3.5.0</version>
          <executions>
            <execution>
              <id>sources</id>
              <phase>verify</phase>
              <goals>
                <goal>jar-no-fork</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <doclint>all</doclint>
            <!-- These are exported only to other modules of Talma. -->
            <excludePackageNames>dev.talma.admin:dev.talma.jdbc:dev.talma.plumbing:dev.talma.codec.format.*:dev.talma.workflow.inspect</excludePackageNames>
            <failOnError>true</failOnError>
            <failOnWarnings>true</failOnWarnings>
            <quiet>true</quiet>
            <additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption> <!-- javadoc runs for seconds -->
            <notimestamp>true</notimestamp>
            <bottom>Talma ${project.version}, Apache-2.0</bottom>
            <detectJavaApiLink>false</detectJavaApiLink>
            <!-- For a module the plugin looks at module-info alone to tell whether it has work to do.
                 A record that is new every time makes it check every time. -->
            <staleDataPath>${project.build.directory}/javadoc-state/${maven.build.timestamp}</staleDataPath>
          </configuration>
          <executions>
            <execution>
              <id>docs</id>
              <phase>verify</phase>
              <goals>
                <goal>jar</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <!-- Sets talma.commit, unless the command line has set it. The plugin warns of each property that
           Maven has already, so .mvn/jvm.config shows only its errors. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <id>commit</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <exportAntProperties>true</exportAntProperties>
              <target>
                <ant antfile="${maven.multiModuleProjectDirectory}/.mvn/commit.xml">
                  <property name="record" location="${project.build.directory}/release.properties"/>
                  <property name="jar" location="${project.build.directory}/${project.build.finalName}.jar"/>
                </ant>
                <property file="${project.build.directory}/release.properties"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
        <executions>
          <!-- For ./talma docs: the javadoc of all published modules in one tree. Javadoc cannot describe
               modules with and without a module-info.java together, so it reads all as one class path. -->
          <execution>
            <id>site</id>
            <inherited>false</inherited>
            <configuration>
              <outputDirectory>${project.basedir}/target/run/reports</outputDirectory>
              <legacyMode>true</legacyMode>
              <skippedModules>talma-tests-support</skippedModules>
              <!-- what the modules do not export -->
              <excludePackageNames>*.internal:*.internal.*:dev.talma.admin:dev.talma.admission:dev.talma.workflow.inspect:dev.talma.jdbc:dev.talma.observer.stored:dev.talma.observer.tables:dev.talma.plumbing:dev.talma.remote:dev.talma.codec.format.*:io.scalecube.*</excludePackageNames>
              <additionalOptions>
                <!-- The source path of the plugin has module-info.java files. This folder has no sources. -->
                <additionalOption>-sourcepath</additionalOption>
                <additionalOption>'${project.build.directory}'</additionalOption>
              </additionalOptions>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <id>tools</id>
            <phase>validate</phase>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <fail>true</fail>
              <rules>
                <requireJavaVersion>
                  <version>[25,)</version>
                  <message>Talma needs JDK 25 or newer to build; this is JDK ${java.version}. Set JAVA_HOME to one, or use ./talma, which finds it by itself.</message>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                  <message>Talma needs Maven 3.10 or newer to build; this is Maven ${maven.version}. Install it, or use ./mvnw.</message>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- -Dtalma.quick: no guards, and the tests under load run at a smaller size. Their JVMs live for
         seconds, so the optimizing compiler would cost more time than it saves. Much of their time goes into
         loading classes, so they do not verify the bytecode, and collect no garbage to make room for code. -->
    <profile>
      <id>quick</id>
      <activation>
        <property>
          <name>talma.quick</name>
        </property>
      </activation>
      <properties>
        <talma.jvm>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=256m -XX:MetaspaceSize=512m -XX:+UseSerialGC -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -Dtalma.seeds=100 -Dtalma.kills=3</talma.jvm>
      </properties>
    </profile>

    <profile>
      <id>all-modules</id>
      <activation>
        <property>
          <name>talma.tier</name>
          <value>!quick</value>
        </property>
      </activation>
      <modules>
        <module>modules/cli</module>
        <module>modules/spring-boot-starter</module>
        <module>modules/spring-boot-starter-test</module>
        <module>examples/agent</module>
        <module>examples/auction</module>
        <module>examples/kafka</module>
        <module>examples/kotlin</module>
        <module>examples/spring-service</module>
        <module>examples/template</module>
        <module>benchmarks</module>
        <module>tests/instruments</module>
        <module>tests/jcstress</module>
        <module>tests/schedules</module>
        <module>tests/project</module>
      </modules>
    </profile>

    <!-- -Dtalma.tier=NAME selects the tests of a tier, or of a part of it. Each test is in one of them,
         which TiersTest checks. See docs/contributors/testing.md. -->
    <profile>
      <id>tier-quick</id>
      <activation>
        <property>
          <name>talma.tier</name>
          <value>quick</value>
        </property>
      </activation>
      <properties>
        <groups>!gate &amp; !long</groups>
        <talma.lint>none</talma.lint> <!-- the guards check the warnings -->
      </properties>
    </profile>
    <profile>
      <id>tier-gate</id>
      <activation>
        <property>
          <name>talma.tier</name>
          <value>gate</value>
        </property>
      </activation>
      <properties>
        <groups>${talma.gate.groups}</groups>
      </properties>
    </profile>
    <profile>
      <id>tier-gate-long</id>
      <activation>
        <property>
          <name>talma.tier</name>
          <value>gate-long</value>
        </property>
      </activation>
      <properties>
        <groups>long</groups>
        <surefire.includesFile>${maven.multiModuleProjectDirectory}/tests/gate.txt</surefire.includesFile>
      </properties>
    </profile>
    <profile>
      <id>tier-deep-durable</id>
      <activation>
        <property>
          <name>talma.tier</name>
          <value>deep-durable</value>
        </property>
      </activation>
      <properties>
        <groups>long &amp; !soak</groups>
        <surefire.excludesFile>${maven.multiModuleProjectDirectory}/tests/gate.txt</surefire.excludesFile>
        <surefire.includes>%regex[dev/talma/(${talma.deep.durable})/.*Test.class]</surefire.includes>
        <surefire.excludes>**/*$*</surefire.excludes>
      </properties>
    </profile>
    <profile>
      <id>tier-deep-workflows</id>
      <activation>
        <property>
          <name>talma.tier</name>
          <value>deep-workflows</value>
        </property>
      </activation>
      <properties>
        <groups>long &amp; !soak</groups>
        <surefire.excludesFile>${maven.multiModuleProjectDirectory}/tests/gate.txt</surefire.excludesFile>
        <surefire.includes>%regex[dev/talma/(${talma.deep.workflows})/.*Test.class]</surefire.includes>
        <surefire.excludes>**/*$*</surefire.excludes>
      </properties>
    </profile>
    <profile>
      <id>tier-deep-cluster</id>
      <activation>
        <property>
          <name>talma.tier</name>
          <value>deep-cluster</value>
        </property>
      </activation>
      <properties>
        <groups>long &amp; !soak</groups>
        <surefire.excludesFile>${maven.multiModuleProjectDirectory}/tests/gate.txt</surefire.excludesFile>
        <surefire.excludes>**/*$*,%regex[dev/talma/(${talma.deep.durable}|${talma.deep.workflows})/.*]</surefire.excludes>
      </properties>
    </profile>
    <profile>
      <id>tier-deep-soak</id>
      <activation>
        <property>
          <name>talma.tier</name>
          <value>deep-soak</value>
        </property>
      </activation>
      <properties>
        <groups>soak</groups>
      </properties>
    </profile>

    <!-- ./talma test CLASS marks the modules of its classes. The others compile and run no tests. -->
    <profile>
      <id>not-selected</id>
      <activation>
        <property>
          <name>talma.selected</name>
        </property>
        <file>
          <missing>${basedir}/target/surefire-reports/selected</missing>
        </file>
      </activation>
      <properties>
        <maven.test.skip>true</maven.test.skip>
      </properties>
    </profile>

    <!-- -Dtalma.compiled: compiles and copies nothing. In .ci/run, the stage lint has done that. -->
    <profile>
      <id>compiled</id>
      <activation>
        <property>
          <name>talma.compiled</name>
        </property>
      </activation>
      <properties>
        <enforcer.skip>true</enforcer.skip>
        <maven.antrun.skip>true</maven.antrun.skip>
        <maven.resources.skip>true</maven.resources.skip>
        <mdep.skip>true</mdep.skip>
        <maven.main.skip>true</maven.main.skip>
        <maven.test.skip>true</maven.test.skip>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-surefire-plugin</artifactId>
              <configuration>
                <skip>false</skip> <!-- maven.test.skip is meant for the compilers only -->
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>

    <!-- The guards: the formatter, Error Prone and NullAway, with warnings as errors. On unless
         -Dtalma.quick is given; whatever is merged or released has passed them. -->
    <profile>
      <id>guards</id>
      <activation>
        <property>
          <name>!talma.quick</name>
        </property>
      </activation>
      <properties>
        <maven.compiler.failOnWarning>true</maven.compiler.failOnWarning>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <annotationProcessorPaths>
                  <path>
                    <groupId>com.google.errorprone</groupId>
                    <artifactId>error_prone_core</artifactId>
                    <version>${errorprone.version}</version>
                  </path>
                  <path>
                    <groupId>com.uber.nullaway</groupId>
                    <artifactId>nullaway</artifactId>
                    <version>${nullaway.version}</version>
                  </path>
                </annotationProcessorPaths>
              </configuration>
              <executions>
                <execution>
                  <id>default-compile</id>
                  <configuration>
                    <compilerArgs combine.children="append">
                      <arg>-XDcompilePolicy=simple</arg>
                      <arg>--should-stop=ifError=FLOW</arg>
                      <arg>-Xplugin:ErrorProne -XepExcludedPaths:.*/generated-sources/.* ${errorprone.checks} -Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=dev.talma -XepOpt:NullAway:JSpecifyMode=true</arg>
                    </compilerArgs>
                  </configuration>
                </execution>
                <execution>
                  <id>default-testCompile</id>
                  <configuration>
                    <compilerArgs combine.children="append">
                      <arg>-XDcompilePolicy=simple</arg>
                      <arg>--should-stop=ifError=FLOW</arg>
                      <arg>-Xplugin:ErrorProne -XepExcludedPaths:.*/generated-test-sources/.*|${talma.released.tests} ${errorprone.checks} ${errorprone.checks.test}</arg>
                    </compilerArgs>
                  </configuration>
                </execution>
              </executions>
            </plugin>
          </plugins>
        </pluginManagement>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <configuration>
              <lineEndings>UNIX</lineEndings>
              <java>
                <googleJavaFormat>
                  <version>${google-java-format.version}</version>
                  <style>GOOGLE</style>
                  <!-- Each pass would add blank lines to snippets, and Spotless skips a file that never settles. -->
                  <formatJavadoc>false</formatJavadoc>
                </googleJavaFormat>
              </java>
            </configuration>
            <executions>
              <execution>
                <id>format</id>
                <phase>verify</phase>
                <goals>
                  <goal>check</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- Writes the coverage of each module to target/site/jacoco, after its tests. -->
    <profile>
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>0.8.16</version>
            <executions>
              <execution>
                <id>agent</id>
                <goals>
                  <goal>prepare-agent</goal>
                </goals>
                <configuration>
                  <includes>
                    <include>dev.talma.*</include>
                  </includes>
                </configuration>
              </execution>
              <execution>
                <id>coverage</id>
                <phase>test</phase>
                <goals>
                  <goal>report</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
