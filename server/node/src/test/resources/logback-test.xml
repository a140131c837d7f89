<configuration>
  <appender name="stdout" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{0}: %msg%n</pattern>
    </encoder>
  </appender>
  <!-- A green build is quiet. -->
  <!-- Its tests are of what it warns of. -->
  <logger name="io.paddock.server.peerport" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="stdout"/>
  </root>
</configuration>
