<!-- Tests kill actors on purpose, so their logs are off; -Dtalma.log=debug turns them on. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="stdout" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level [%X] %logger{20} %msg%n</pattern>
    </encoder>
  </appender>
  <root level="${talma.log:-off}">
    <appender-ref ref="stdout"/>
  </root>
</configuration>
