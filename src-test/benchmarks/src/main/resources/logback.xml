<?xml version="1.0" encoding="UTF-8"?>
<!-- Of the benchmark itself, which uses the storage room: the servers have a file of their own. -->
<configuration>
  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%-5p %m%n</pattern>
    </encoder>
  </appender>
  <!-- ZooKeeper's client logs a stack trace for each disconnect, and the benchmarks cause many. -->
  <logger name="org.apache.zookeeper.ClientCnxn" level="ERROR" />
  <!-- Curator's queue logs a stack trace when it is closed during a request. -->
  <logger name="org.apache.curator.framework.recipes.queue" level="OFF" />
  <!-- Curator warns of each lost session, which the fault matrix counts. -->
  <logger name="org.apache.curator.ConnectionState" level="ERROR" />
  <logger name="org.apache.curator.framework.state" level="ERROR" />
  <root level="WARN">
    <appender-ref ref="CONSOLE" />
  </root>
</configuration>
