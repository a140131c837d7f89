<?xml version="1.0" encoding="UTF-8"?>
<!-- Without the parent: whoever imports this is told nothing of the versions of other projects. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.paddock</groupId>
  <artifactId>paddock-bom</artifactId>
  <version>3.0.0</version>
  <packaging>pom</packaging>
  <name>Paddock BOM</name>
  <description>The versions of Paddock's artifacts that belong together.</description>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <properties>
    <project.build.outputTimestamp>2027-01-10T00:00:00Z</project.build.outputTimestamp>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.paddock</groupId>
        <artifactId>paddock-common</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.paddock</groupId>
        <artifactId>paddock-client</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.paddock</groupId>
        <artifactId>paddock-micrometer</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.paddock</groupId>
        <artifactId>paddock-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.paddock</groupId>
        <artifactId>paddock-storage</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.paddock</groupId>
        <artifactId>paddock-server</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.paddock</groupId>
        <artifactId>paddock-testing</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.paddock</groupId>
        <artifactId>paddock-client-shaded</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.paddock</groupId>
        <artifactId>paddock-micrometer-shaded</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.paddock</groupId>
        <artifactId>paddock-testing-shaded</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <!-- As in the parent of the others. -->
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <!-- There is nothing to format; without it, spotless:apply in the folder above would not know what it is called. -->
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.12.0</version>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Maven Central requires a signature. -->
    <profile>
      <id>central</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-gpg-plugin</artifactId>
            <version>3.2.8</version>
            <executions>
              <execution>
                <id>sign</id>
                <goals>
                  <goal>sign</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
