<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.paddock</groupId>
    <artifactId>paddock</artifactId>
    <version>3.0.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <!-- Every module with tests depends on this one. So its own test is in src-test/support. -->
  <artifactId>paddock-test-log</artifactId>
  <name>Paddock test log</name>
  <description>Writes the tests' output to a file, and prints the output of each failed test.</description>

  <properties>
    <module.name>io.paddock.tests.log</module.name>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
    </dependency>
  </dependencies>
</project>
