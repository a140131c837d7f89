<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.paddock</groupId>
    <artifactId>paddock-shaded-parent</artifactId>
    <version>3.0.0</version>
  </parent>
  <artifactId>paddock-micrometer-shaded</artifactId>
  <name>Paddock Micrometer, for the shaded client</name>
  <description>Metrics and traces of the shaded client. It uses the application's Micrometer.</description>

  <properties>
    <module.name>io.paddock.client.micrometer</module.name>
    <shaded.original>client/micrometer</shaded.original>
    <shaded.prefix>io.paddock.shaded.client</shaded.prefix>
    <module.descriptor>${project.basedir}/../../client/micrometer/src/main/module/module-info.java</module.descriptor>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.paddock</groupId>
      <artifactId>paddock-client-shaded</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.paddock</groupId>
      <artifactId>paddock-micrometer</artifactId>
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
            <includes>
              <include>io.paddock:paddock-micrometer</include>
            </includes>
          </artifactSet>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.moditect</groupId>
        <artifactId>moditect-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
