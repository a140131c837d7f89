<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.paddock</groupId>
    <artifactId>paddock-shaded-parent</artifactId>
    <version>3.0.0</version>
  </parent>
  <artifactId>paddock-testing-shaded</artifactId>
  <name>Paddock testing, shaded</name>
  <description>The test server with its own copies of Netty, Jackson and JCTools.</description>

  <properties>
    <module.name>io.paddock.testing</module.name>
    <shaded.original>testing</shaded.original>
    <shaded.prefix>io.paddock.shaded.testing</shaded.prefix>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.paddock</groupId>
      <artifactId>paddock-common</artifactId>
    </dependency>
    <dependency>
      <groupId>io.paddock</groupId>
      <artifactId>paddock-testing</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.paddock</groupId>
      <artifactId>paddock-shaded-logging</artifactId>
      <version>${project.version}</version>
      <optional>true</optional>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <configuration>
          <artifactSet>
            <excludes>
              <exclude>io.paddock:paddock-common</exclude>
              <exclude>io.netty:netty-transport-native-epoll</exclude>
            </excludes>
          </artifactSet>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
