<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.paddock</groupId>
    <artifactId>paddock</artifactId>
    <version>3.0.0</version>
  </parent>
  <artifactId>paddock-distribution</artifactId>
  <packaging>pom</packaging>
  <name>Paddock distribution</name>
  <description>Packs the four modules below this directory, the shell and the scripts into target/paddock, the archives and the .deb.</description>

  <properties>
    <!-- The build directory of node and tools, where contents.xml finds their jars. -->
    <module.target>target</module.target>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.paddock</groupId>
      <artifactId>paddock-tools</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Nothing of an older build stays in the folder; a server that runs from it keeps the files that it has open. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>folder</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>clean</goal>
            </goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}/paddock</directory>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The software bill of materials: the libraries in lib. The plugin skips it in an offline build. -->
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <version>2.9.3</version>
        <executions>
          <execution>
            <id>sbom</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>makeBom</goal>
            </goals>
            <configuration>
              <projectType>application</projectType>
              <includeProvidedScope>false</includeProvidedScope>
              <outputFormat>json</outputFormat>
              <outputName>sbom.cdx</outputName>
              <skipAttach>true</skipAttach>
              <!-- The distribution is not deployed to a Maven repository, but needs the file. -->
              <skipNotDeployed>false</skipNotDeployed>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <configuration>
          <appendAssemblyId>false</appendAssemblyId>
          <attach>false</attach>
          <tarLongFileMode>posix</tarLongFileMode>
        </configuration>
        <executions>
          <execution>
            <id>folder</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <finalName>paddock</finalName>
              <descriptors>
                <descriptor>src/assembly/folder.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
          <execution>
            <id>archive</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <finalName>paddock-${project.version}</finalName>
              <descriptors>
                <descriptor>src/assembly/archive.xml</descriptor>
                <descriptor>src/assembly/zip.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The .deb has the files of the archive, in the archive's fixed order. src-test/packages/install tests it. -->
      <plugin>
        <groupId>org.vafer</groupId>
        <artifactId>jdeb</artifactId>
        <version>1.15</version>
        <executions>
          <execution>
            <id>deb</id>
            <phase>package</phase>
            <goals>
              <goal>jdeb</goal>
            </goals>
            <configuration>
              <deb>${project.build.directory}/paddock_${project.version}_all.deb</deb>
              <skipPOMs>false</skipPOMs>
              <attach>false</attach>
              <changesEnabled>false</changesEnabled>
              <dataSet>
                <data>
                  <type>archive</type>
                  <src>${project.build.directory}/paddock-${project.version}.tar.gz</src>
                  <excludes>*/conf/**</excludes>
                  <mapper>
                    <type>perm</type>
                    <strip>1</strip>
                    <prefix>/usr/share/paddock</prefix>
                    <user>root</user>
                    <group>root</group>
                  </mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/src/deb/zoo_sample.cfg</src>
                  <dst>/etc/paddock/zoo_sample.cfg</dst>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/../conf/logback.xml</src>
                  <dst>/etc/paddock/logback.xml</dst>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/src/deb/zkRoot.sh</src>
                  <dst>/usr/share/paddock/bin/zkRoot.sh</dst>
                </data>
                <data>
                  <!-- For root, which must not load the copy that the user paddock can change. -->
                  <type>file</type>
                  <src>${project.basedir}/../conf/logback.xml</src>
                  <dst>/usr/share/paddock/defaults/logback.xml</dst>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.build.directory}/paddock.service</src>
                  <dst>/usr/lib/systemd/system/paddock.service</dst>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/src/deb/copyright</src>
                  <dst>/usr/share/doc/paddock/copyright</dst>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.build.directory}/deb-docs/changelog.gz</src>
                  <dst>/usr/share/doc/paddock/changelog.gz</dst>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.build.directory}/deb-docs/NEWS.gz</src>
                  <dst>/usr/share/doc/paddock/NEWS.gz</dst>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.build.directory}/deb-docs/paddock.1.gz</src>
                  <dst>/usr/share/man/man1/paddock.1.gz</dst>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.build.directory}/deb-docs/completion</src>
                  <dst>/usr/share/bash-completion/completions/paddock</dst>
                </data>
                <data>
                  <type>link</type>
                  <linkName>/usr/share/paddock/conf</linkName>
                  <linkTarget>/etc/paddock</linkTarget>
                </data>
                <data>
                  <type>link</type>
                  <linkName>/usr/share/paddock/logs</linkName>
                  <linkTarget>/var/log/paddock</linkTarget>
                </data>
                <data>
                  <type>link</type>
                  <linkName>/usr/bin/paddock</linkName>
                  <linkTarget>../share/paddock/bin/paddock</linkTarget>
                </data>
              </dataSet>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- The unit of the .deb differs from that of the archive only in the path of the installation. -->
            <id>unit</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy file="${project.basedir}/../deploy/systemd/paddock.service" todir="${project.build.directory}" overwrite="true">
                  <filterchain>
                    <replacestring from="/opt/paddock" to="/usr/share/paddock"/>
                  </filterchain>
                </copy>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>deb-docs</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <java sourcefile="${project.basedir}/src/deb/PackageDocs.java" classpathref="maven.runtime.classpath"
                      fork="true" failonerror="true">
                  <jvmarg value="-XX:TieredStopAtLevel=1"/>
                  <arg file="${project.basedir}/.."/>
                  <arg file="${project.build.directory}/deb-docs"/>
                  <arg value="${project.version}"/>
                  <arg value="${project.build.outputTimestamp}"/>
                </java>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>chart</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy file="${project.basedir}/../deploy/helm/paddock/Chart.yaml" todir="${project.build.directory}" overwrite="true"/>
                <echo file="${project.build.directory}/Chart.yaml" append="true"
                      message="annotations: {paddock/commit: '${paddock.commit}'}&#10;"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- Beside the archives and the .deb, for sha512sum -c. -->
            <id>checksum</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <checksum file="${project.build.directory}/paddock-${project.version}.tar.gz" algorithm="SHA-512"
                          fileext=".sha512" pattern="{0}  {1}" forceoverwrite="true"/>
                <checksum file="${project.build.directory}/paddock-${project.version}.zip" algorithm="SHA-512"
                          fileext=".sha512" pattern="{0}  {1}" forceoverwrite="true"/>
                <checksum file="${project.build.directory}/paddock_${project.version}_all.deb" algorithm="SHA-512"
                          fileext=".sha512" pattern="{0}  {1}" forceoverwrite="true"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!--
      Instruments the jars in target/paddock, but not those in the archives and the .deb. An agent would miss many processes, because the
      scripts do not pass it to their tools. JaCoCo's runtime goes into paddock-common, so that no class path changes.
    -->
    <profile>
      <id>coverage</id>
      <activation>
        <property>
          <name>coverage</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>coverage-instrument</id>
                <phase>pre-integration-test</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <taskdef resource="org/jacoco/ant/antlib.xml" classpathref="maven.plugin.classpath"/>
                    <property name="coverage.lib" location="${project.build.directory}/paddock/lib"/>
                    <property name="coverage.work" location="${project.build.directory}/instrumentation"/>
                    <delete dir="${coverage.work}"/>
                    <move todir="${coverage.work}/original">
                      <fileset dir="${coverage.lib}" includes="paddock-*.jar,zookeeper-*.jar"/>
                    </move>
                    <instrument destdir="${coverage.lib}">
                      <fileset dir="${coverage.work}/original"/>
                    </instrument>
                    <copy todir="${coverage.work}">
                      <javaresource name="jacocoagent.jar" classpathref="maven.plugin.classpath"/>
                    </copy>
                    <propertyfile file="${coverage.work}/jacoco-agent.properties">
                      <entry key="destfile" value="${coverage.data}"/>
                      <!-- The default would look up the host's name. -->
                      <entry key="sessionid" value="process"/>
                    </propertyfile>
                    <zip destfile="${coverage.lib}/paddock-common-${project.version}.jar" update="true">
                      <zipfileset src="${coverage.work}/jacocoagent.jar" includes="org/jacoco/**"/>
                      <fileset file="${coverage.work}/jacoco-agent.properties"/>
                    </zip>
                    <!-- Some tests run a process as another user. -->
                    <touch file="${coverage.data}" mkdirs="true"/>
                    <chmod file="${coverage.data}" perm="a+w"/>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- The parent explains this profile. -->
    <profile>
      <id>first-start</id>
      <activation>
        <property>
          <name>paddock.firstStart</name>
        </property>
      </activation>
      <properties>
        <module.target>target/first-start</module.target>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-clean-plugin</artifactId>
            <executions>
              <execution>
                <id>folder</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>sbom</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-assembly-plugin</artifactId>
            <configuration>
              <outputDirectory>${project.basedir}/target</outputDirectory>
            </configuration>
            <executions>
              <execution>
                <id>archive</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.vafer</groupId>
            <artifactId>jdeb</artifactId>
            <executions>
              <execution>
                <id>deb</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>unit</id>
                <phase>none</phase>
              </execution>
              <execution>
                <id>deb-docs</id>
                <phase>none</phase>
              </execution>
              <execution>
                <id>checksum</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
