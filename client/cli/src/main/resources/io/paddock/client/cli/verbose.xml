<?xml version="1.0" encoding="UTF-8"?>
<!-- The log of a shell that was started with -v, or with standard output as its log file. -->
<configuration>
  <appender name="ERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>${paddock.shell.logStream:-System.err}</target>
    <encoder>
      <pattern>%d{ISO8601} [myid:] - %-5p [%t:%C{1}@%L] - %m%n</pattern>
    </encoder>
  </appender>
  <root level="INFO">
    <appender-ref ref="ERR" />
  </root>
</configuration>
