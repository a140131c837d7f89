<?xml version="1.0" encoding="UTF-8"?>
<!--
  The log goes to stdout; bin/zkServer.sh start keeps it in a file.
  ZOO_LOG_FORMAT=json replaces every pattern below with JSON.
  bin/paddock reload applies the levels of <root> and <logger>. Other changes need a restart.
  Each property below can be given to the server with -D and the same name.
-->
<configuration>
  <property name="zookeeper.console.threshold" value="${zookeeper.console.threshold:-TRACE}" />
  <property name="zookeeper.log.dir" value="${zookeeper.log.dir:-.}" />
  <property name="zookeeper.log.file" value="${zookeeper.log.file:-zookeeper.log}" />
  <property name="zookeeper.log.threshold" value="${zookeeper.log.threshold:-TRACE}" />
  <property name="zookeeper.log.maxfilesize" value="${zookeeper.log.maxfilesize:-256MB}" />
  <property name="zookeeper.log.maxbackupindex" value="${zookeeper.log.maxbackupindex:-20}" />
  <property name="zookeeper.auditlog.file" value="${zookeeper.auditlog.file:-zookeeper_audit.log}" />
  <property name="zookeeper.auditlog.threshold" value="${zookeeper.auditlog.threshold:-INFO}" />

  <!-- Log shippers parse the shape of this line up to its second " - ". -->
  <property name="pattern" value="%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n" />

  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>${pattern}</pattern>
    </encoder>
    <filter class="ch.qos.logback.classic.filter.ThresholdFilter">
      <level>${zookeeper.console.threshold}</level>
    </filter>
  </appender>

  <!-- To keep the log in files of limited size, take this appender and name it in the root below.
  <appender name="ROLLINGFILE" class="ch.qos.logback.core.rolling.RollingFileAppender">
    <file>${zookeeper.log.dir}/${zookeeper.log.file}</file>
    <encoder>
      <pattern>${pattern}</pattern>
    </encoder>
    <filter class="ch.qos.logback.classic.filter.ThresholdFilter">
      <level>${zookeeper.log.threshold}</level>
    </filter>
    <rollingPolicy class="ch.qos.logback.core.rolling.FixedWindowRollingPolicy">
      <maxIndex>${zookeeper.log.maxbackupindex}</maxIndex>
      <fileNamePattern>${zookeeper.log.dir}/${zookeeper.log.file}.%i</fileNamePattern>
    </rollingPolicy>
    <triggeringPolicy class="ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy">
      <maxFileSize>${zookeeper.log.maxfilesize}</maxFileSize>
    </triggeringPolicy>
  </appender>
  -->

  <!-- Everything down to TRACE, for a hunt.
  <appender name="TRACEFILE" class="ch.qos.logback.core.FileAppender">
    <file>${zookeeper.log.dir}/zookeeper_trace.log</file>
    <encoder>
      <pattern>${pattern}</pattern>
    </encoder>
  </appender>
  -->

  <!-- The audit log (audit.enable=true) in a file of its own; without this it is part of the log.
  <appender name="AUDITFILE" class="ch.qos.logback.core.FileAppender">
    <file>${zookeeper.log.dir}/${zookeeper.auditlog.file}</file>
    <encoder>
      <pattern>%d{ISO8601} %p %c{2}: %m%n</pattern>
    </encoder>
    <filter class="ch.qos.logback.classic.filter.ThresholdFilter">
      <level>${zookeeper.auditlog.threshold}</level>
    </filter>
  </appender>
  <logger name="org.apache.zookeeper.audit.Slf4jAuditLogger" additivity="false" level="${zookeeper.auditlog.threshold}">
    <appender-ref ref="AUDITFILE" />
  </logger>
  -->

  <root level="INFO">
    <appender-ref ref="CONSOLE" />
  </root>
</configuration>
