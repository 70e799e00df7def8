<!-- By default, the log shows only warnings and errors, so that the output of the example stays
     readable. JAVA_TOOL_OPTIONS=-Dtalma.log=debug shows more lines. Examples in which actors crash
     on purpose set talma.log to off. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %replace([%X{actor}] ){'^\[\] $', ''}%msg%n%ex{short}</pattern>
    </encoder>
  </appender>
  <logger name="dev.talma" level="${talma.log:-warn}"/>
  <root level="warn">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
