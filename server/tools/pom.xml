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
  <artifactId>paddock-tools</artifactId>
  <name>Paddock tools</name>
  <description>The paddock command, the doctor, backups, the file toolkits, and the main classes under ZooKeeper's names.</description>

  <properties>
    <module.name>io.paddock.server.tools</module.name>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <!-- These are also the jars in lib of the distribution. -->
  <dependencies>
    <dependency>
      <groupId>io.paddock</groupId>
      <artifactId>paddock-server</artifactId>
    </dependency>
    <!-- The doctor queries running servers. -->
    <dependency>
      <groupId>io.paddock</groupId>
      <artifactId>paddock-client</artifactId>
    </dependency>
    <!-- For ZooKeeperMain. -->
    <dependency>
      <groupId>io.paddock</groupId>
      <artifactId>paddock-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>commons-cli</groupId>
      <artifactId>commons-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
    </dependency>
    <!-- For ssl.sslProvider=OPENSSL. Without the exclusions each would bring the libraries of all platforms. -->
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-tcnative-classes</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-tcnative-boringssl-static</artifactId>
      <classifier>linux-x86_64</classifier>
      <scope>runtime</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-tcnative-boringssl-static</artifactId>
      <classifier>linux-aarch_64</classifier>
      <scope>runtime</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- ZooKeeper's names have a jar of their own: org/apache/zookeeper/package-info.java says why. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- For tests, which may have ZooKeeper's own classes of these names beside it. -->
            <id>default-jar</id>
            <configuration>
              <excludes>
                <exclude>org/apache/**</exclude>
              </excludes>
            </configuration>
          </execution>
          <execution>
            <id>distribution</id>
            <phase>package</phase>
            <goals>
              <goal>jar</goal>
            </goals>
            <configuration>
              <classifier>distribution</classifier>
              <excludes>
                <exclude>org/apache/zookeeper/*</exclude>
                <exclude>org/apache/zookeeper/client/**</exclude>
                <exclude>org/apache/zookeeper/version/**</exclude>
                <exclude>org/apache/zookeeper/server/auth/**</exclude>
                <exclude>org/apache/zookeeper/server/persistence/**</exclude>
                <exclude>org/apache/zookeeper/server/LogFormatter*</exclude>
                <exclude>org/apache/zookeeper/server/Snapshot*</exclude>
                <exclude>org/apache/zookeeper/server/ZooKeeperServerMain*</exclude>
              </excludes>
            </configuration>
          </execution>
          <execution>
            <id>names</id>
            <phase>package</phase>
            <goals>
              <goal>jar</goal>
            </goals>
            <configuration>
              <classifier>names</classifier>
              <includes>
                <include>org/apache/**</include>
              </includes>
              <archive>
                <!-- With the other jars beside it, it is a class path of its own. -->
                <manifest>
                  <addClasspath>true</addClasspath>
                  <useUniqueVersions>false</useUniqueVersions>
                </manifest>
                <manifestEntries>
                  <Class-Path>${project.build.finalName}.jar</Class-Path>
                </manifestEntries>
              </archive>
            </configuration>
          </execution>
        </executions>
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
      <dependencies>
        <dependency>
          <groupId>io.paddock</groupId>
          <artifactId>paddock-core</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.paddock</groupId>
          <artifactId>paddock-storage</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>com.fasterxml.jackson.core</groupId>
          <artifactId>jackson-databind</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
