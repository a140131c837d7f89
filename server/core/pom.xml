<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.paddock</groupId>
    <artifactId>paddock</artifactId>
    <version>3.0.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>paddock-core</artifactId>
  <name>Paddock core</name>
  <description>The server's deterministic core: the tree, sessions, watches, the election and ZAB. It is not public API.</description>

  <properties>
    <module.name>io.paddock.server.core</module.name>
  </properties>

  <dependencies>
    <!-- The core depends on nothing else. -->
    <dependency>
      <groupId>io.paddock</groupId>
      <artifactId>paddock-common</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <!-- The parent explains this profile. -->
  <profiles>
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>!paddock.firstStart</name>
        </property>
      </activation>
      <build>
        <plugins>
          <!-- The core is deterministic. The compiler's class path already has no Netty and no logger; this bans the rest. -->
          <plugin>
            <groupId>de.thetaphi</groupId>
            <artifactId>forbiddenapis</artifactId>
            <version>3.11</version>
            <executions>
              <execution>
                <id>determinism</id>
                <phase>process-classes</phase>
                <goals>
                  <goal>check</goal>
                </goals>
                <configuration>
                  <signaturesFiles>
                    <signaturesFile>${project.basedir}/forbidden-apis.txt</signaturesFile>
                  </signaturesFiles>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <!-- The tests of later modules use the helpers in it. -->
                <id>test-helpers</id>
                <goals>
                  <goal>test-jar</goal>
                </goals>
                <configuration>
                  <!-- Also with -Dmaven.test.skip, because Maven resolves the jar even then. -->
                  <skip>false</skip>
                  <excludes>
                    <exclude>**/*Test.class</exclude>
                    <exclude>**/*Test$*.class</exclude>
                  </excludes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
