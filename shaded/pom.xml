<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.paddock</groupId>
    <artifactId>paddock</artifactId>
    <version>3.0.0</version>
  </parent>
  <artifactId>paddock-shaded-parent</artifactId>
  <packaging>pom</packaging>
  <name>Paddock shaded libraries</name>
  <description>The parent of the artifacts that contain relocated copies of their dependencies.</description>

  <!-- docs/internals/decisions/0048-shaded-artifacts.md explains these artifacts. -->
  <build>
    <resources>
      <resource>
        <directory>${maven.multiModuleProjectDirectory}</directory>
        <targetPath>META-INF</targetPath>
        <includes>
          <include>LICENSE</include>
        </includes>
      </resource>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
    </resources>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-source-plugin</artifactId>
          <configuration>
            <!-- The shaded sources of the previous build would otherwise count as up to date. -->
            <forceCreation>true</forceCreation>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.2</version>
          <executions>
            <execution>
              <goals>
                <goal>shade</goal>
              </goals>
            </execution>
          </executions>
          <configuration>
            <!-- The modules declare what they contain as optional, so applications do not inherit it. -->
            <createDependencyReducedPom>false</createDependencyReducedPom>
            <createSourcesJar>true</createSourcesJar>
            <relocations>
              <relocation>
                <pattern>org.slf4j.LoggerFactory</pattern>
                <shadedPattern>${shaded.prefix}.logging.Loggers</shadedPattern>
              </relocation>
              <relocation>
                <pattern>io.paddock.shaded.logging</pattern>
                <shadedPattern>${shaded.prefix}.logging</shadedPattern>
              </relocation>
              <relocation>
                <pattern>org.slf4j</pattern>
                <shadedPattern>${shaded.prefix}.org.slf4j</shadedPattern>
              </relocation>
              <relocation>
                <pattern>io.netty</pattern>
                <shadedPattern>${shaded.prefix}.io.netty</shadedPattern>
              </relocation>
              <relocation>
                <pattern>org.jctools</pattern>
                <shadedPattern>${shaded.prefix}.org.jctools</shadedPattern>
              </relocation>
              <relocation>
                <pattern>tools.jackson</pattern>
                <shadedPattern>${shaded.prefix}.tools.jackson</shadedPattern>
              </relocation>
            </relocations>
            <filters>
              <filter>
                <artifact>*:*</artifact>
                <!-- These files describe the original classes, and would mislead the application's own copies. -->
                <excludes>
                  <exclude>module-info.*</exclude>
                  <exclude>META-INF/INDEX.LIST</exclude>
                  <exclude>META-INF/io.netty.versions.properties</exclude>
                  <exclude>META-INF/native-image/**</exclude>
                  <exclude>META-INF/services/**</exclude>
                  <exclude>META-INF/versions/**</exclude>
                  <exclude>org/slf4j/LoggerFactory*</exclude>
                </excludes>
              </filter>
            </filters>
            <transformers>
              <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer"/>
              <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                <resource>META-INF/NOTICE</resource>
              </transformer>
            </transformers>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>

  <profiles>
    <!-- A shaded library has no sources of its own, so it gets the Javadoc of the module that shaded.original names. -->
    <profile>
      <id>central</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>javadoc</id>
                <goals>
                  <goal>jar</goal>
                </goals>
                <configuration>
                  <classifier>javadoc</classifier>
                  <classesDirectory>${maven.multiModuleProjectDirectory}/${shaded.original}/target/reports/apidocs</classesDirectory>
                  <skipIfEmpty>true</skipIfEmpty>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
