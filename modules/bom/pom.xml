<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd"
         child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>

  <!-- The versions of all published modules, for programs to import. This pom is also the parent of
       Talma's own parent, so that the versions and the data for Maven Central are in one place. It has
       no other versions: a program that imports it must not get the libraries of Talma's build. -->
  <groupId>dev.talma</groupId>
  <artifactId>talma-bom</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>

  <name>Talma BOM</name>
  <description>The versions of all modules of Talma, to import into dependencyManagement.</description>
  <url>${talma.url}</url>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
      <distribution>repo</distribution>
    </license>
  </licenses>
  <developers>
    <developer>
      <name>The Talma authors</name>
      <url>${talma.url}</url>
    </developer>
  </developers>
  <scm child.scm.connection.inherit.append.path="false"
       child.scm.developerConnection.inherit.append.path="false"
       child.scm.url.inherit.append.path="false">
    <connection>scm:git:${talma.url}.git</connection>
    <developerConnection>scm:git:${talma.url}.git</developerConnection>
    <url>${talma.url}</url>
  </scm>

  <properties>
    <talma.version>${project.version}</talma.version>
    <!-- A placeholder: the address of the repository, without a slash at its end. A release fails until
         this is a real address. -->
    <talma.url>https://example.com/talma</talma.url>
    <maven.deploy.skip>false</maven.deploy.skip>
    <!-- Reproducible build: every timestamp in a jar is this one. Raised at each release. -->
    <project.build.outputTimestamp>2026-11-20T00:00:00Z</project.build.outputTimestamp>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>dev.talma</groupId>
        <artifactId>talma-core</artifactId>
        <version>${talma.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.talma</groupId>
        <artifactId>talma-codec</artifactId>
        <version>${talma.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.talma</groupId>
        <artifactId>talma-store</artifactId>
        <version>${talma.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.talma</groupId>
        <artifactId>talma-otp</artifactId>
        <version>${talma.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.talma</groupId>
        <artifactId>talma-workflow</artifactId>
        <version>${talma.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.talma</groupId>
        <artifactId>talma-cron</artifactId>
        <version>${talma.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.talma</groupId>
        <artifactId>talma-cluster</artifactId>
        <version>${talma.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.talma</groupId>
        <artifactId>talma-cli</artifactId>
        <version>${talma.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.talma</groupId>
        <artifactId>talma-observer</artifactId>
        <version>${talma.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.talma</groupId>
        <artifactId>talma-micrometer</artifactId>
        <version>${talma.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.talma</groupId>
        <artifactId>talma-opentelemetry</artifactId>
        <version>${talma.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.talma</groupId>
        <artifactId>talma-spring-boot-starter</artifactId>
        <version>${talma.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.talma</groupId>
        <artifactId>talma-spring-boot-starter-test</artifactId>
        <version>${talma.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.talma</groupId>
        <artifactId>talma-testkit</artifactId>
        <version>${talma.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.talma</groupId>
        <artifactId>talma-testkit-junit</artifactId>
        <version>${talma.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <!-- Plugins that are called by name, such as "mvn spotless:apply", must be known here, too. -->
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-artifact-plugin</artifactId>
          <version>3.7.0</version>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>

  <profiles>
    <profile>
      <id>sign</id>
      <activation>
        <property>
          <name>env.MAVEN_GPG_KEY</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-gpg-plugin</artifactId>
            <version>3.2.8</version>
            <configuration>
              <signer>bc</signer> <!-- needs no gpg program -->
              <skip>${maven.deploy.skip}</skip>
            </configuration>
            <executions>
              <execution>
                <id>sign</id>
                <phase>install</phase> <!-- in verify, the jars with sources and javadoc come later -->
                <goals>
                  <goal>sign</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- mvn deploy publishes to Maven Central. docs/contributors/releasing.md has the steps. -->
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <version>3.8.0</version>
            <executions>
              <execution>
                <id>release</id>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <requireProperty>
                      <property>talma.url</property>
                      <regex>(?!https://example\.com/).+</regex>
                      <regexMessage>talma.url is still a placeholder. Set it in modules/bom/pom.xml to the address of the repository.</regexMessage>
                    </requireProperty>
                    <requireEnvironmentVariable>
                      <variableName>MAVEN_GPG_KEY</variableName>
                      <message>Maven Central takes only signed files. Set MAVEN_GPG_KEY to the private key.</message>
                    </requireEnvironmentVariable>
                    <requireReleaseVersion>
                      <message>This is a snapshot. Set the version of the release first.</message>
                    </requireReleaseVersion>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.sonatype.central</groupId>
            <artifactId>central-publishing-maven-plugin</artifactId>
            <version>0.12.0</version>
            <extensions>true</extensions>
            <configuration>
              <skipPublishing>${maven.deploy.skip}</skipPublishing>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
