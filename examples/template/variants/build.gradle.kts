plugins {
#if java
    java
#end
#if kotlin
    kotlin("jvm") version "@kotlin.version@"
#end
#if kotlin spring
    kotlin("plugin.spring") version "@kotlin.version@" // opens the classes that Spring extends
#end
#if spring
    id("org.springframework.boot") version "@spring-boot.version@"
#end
#if plain
    application
#end
}

group = "@group@"
version = "1.0-SNAPSHOT"

java.toolchain.languageVersion = JavaLanguageVersion.of(25)

repositories {
    mavenLocal { content { includeGroup("dev.talma") } } // ./talma install puts Talma there
    mavenCentral()
}

dependencies {
    implementation(platform("dev.talma:talma-bom:@talma.version@"))
    implementation("dev.talma:talma-store") // keeps the state of durable actors
    implementation("dev.talma:talma-workflow")
#if kotlin
    implementation("org.jetbrains.kotlinx:kotlinx-coroutines-core:1.11.0") // for a suspend function in a step
#end
#if kotlin spring
    implementation(kotlin("reflect")) // Spring needs it
#end
#if spring
    implementation(platform("org.springframework.boot:spring-boot-dependencies:@spring-boot.version@"))
    implementation("dev.talma:talma-spring-boot-starter")
    implementation("org.springframework.boot:spring-boot-starter-webmvc")
    testImplementation("dev.talma:talma-spring-boot-starter-test")
#end
#if plain
    implementation("dev.talma:talma-otp") // GenServer, Supervisor, Registry, Task
    implementation("dev.talma:talma-cluster")
    runtimeOnly("ch.qos.logback:logback-classic:@logback.version@") // prints the log
    testImplementation("dev.talma:talma-testkit-junit")
    testImplementation("org.junit.jupiter:junit-jupiter:@junit.version@")
#end
    testRuntimeOnly("org.junit.platform:junit-platform-launcher")
}

#if plain java
application.mainClass = "com.example.Main"

#end
#if plain kotlin
application.mainClass = "com.example.MainKt"

#end
val forSqlite = "--enable-native-access=ALL-UNNAMED"

tasks.withType<JavaExec>().configureEach { jvmArgs(forSqlite) }

tasks.test {
    useJUnitPlatform()
    jvmArgs(forSqlite)
}
