<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.paddock</groupId>
  <artifactId>paddock</artifactId>
  <version>3.0.0</version>
  <packaging>pom</packaging>
  <name>Paddock</name>
  <description>A replicated coordination server that speaks the ZooKeeper protocol.</description>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <modules>
    <module>bom</module>
    <module>src-test/support/log</module>
    <module>common</module>
    <module>client</module>
    <module>client/cli</module>
    <module>server/core</module>
    <module>server/storage</module>
    <module>server/node</module>
    <module>server/tools</module>
    <module>server</module>
    <module>testing</module>
    <module>client/micrometer</module>
    <module>shaded</module>
    <module>shaded/logging</module>
    <module>shaded/client</module>
    <module>shaded/micrometer</module>
    <module>shaded/testing</module>
    <module>src-test/support</module>
    <module>src-test/simulation</module>
    <module>src-test/schedules</module>
    <module>src-test</module>
    <module>src-test/repository</module>
    <module>client/tests</module>
    <module>server/node/tests</module>
    <module>server/tools/tests</module>
    <module>src-test/interop</module>
    <module>src-test/faults</module>
    <module>src-test/cluster</module>
    <module>src-test/benchmarks</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- The date of the release, which all files in jars and packages get. A fixed date makes the build reproducible. -->
    <project.build.outputTimestamp>2027-01-10T00:00:00Z</project.build.outputTimestamp>
    <module.descriptor>${project.basedir}/src/main/module/module-info.java</module.descriptor>

    <!-- The slow tests have these tags. The profiles of the same names run them, and so does "named-tests". -->
    <excludedGroups>long,extended</excludedGroups>
    <!-- Two test JVMs at a time: most tests use one core, or wait. -->
    <forkCount>2</forkCount>
    <!-- The default tier's JVMs end before the optimizing compiler pays off. The long tier runs the unit tests with it. -->
    <argLine>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -XX:+UseSerialGC ${test.hugePages}</argLine>
    <test.hugePages/>
    <!-- Only failed tests print their output: see src-test/support/log. -->
    <test.quiet>true</test.quiet>
    <!-- Omits Surefire's two lines for each class. Its option printSummary would also omit the totals. -->
    <test.hideClasses>${test.quiet}</test.hideClasses>
    <!-- A pattern of further files that the linter skips. It matches none, except in the profile format-changed-files. -->
    <lint.unchanged>none</lint.unchanged>
    <!-- These two tell .mvn/stale-classes.xml how much the linter checks. -->
    <lint.level/>
    <lint.scope>and all others</lint.scope>

    <netty.version>4.2.22.Final</netty.version>
    <!-- Netty's BOM selects 2.0.86, whose BoringSSL has CVE-2026-35189. Remove this override when the BOM selects 2.0.87 or later. -->
    <tcnative.version>2.0.87.Final</tcnative.version>
    <jspecify.version>1.0.1</jspecify.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <jctools.version>4.0.7</jctools.version>
    <jline.version>4.7.1</jline.version>
    <commons.cli.version>1.11.0</commons.cli.version>
    <picocli.version>4.7.7</picocli.version>
    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <archunit.version>1.5.1</archunit.version>
    <lincheck.version>3.7</lincheck.version>
    <jmh.version>1.37</jmh.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <micrometer.version>1.18.1</micrometer.version>
    <jackson.version>3.3.1</jackson.version>
    <!-- Only for tests, which share it with ZooKeeper and Curator. -->
    <jackson2.version>2.23.1</jackson2.version>
    <errorprone.version>2.54.0</errorprone.version>
    <!-- The oracle: only tests and benchmarks may depend on it. -->
    <zookeeper.version>3.10.0</zookeeper.version>
    <!-- The version that Paddock reports. It is the oracle for output that 3.10 has changed. -->
    <zookeeper.reported.version>3.9.7</zookeeper.reported.version>
    <zookeeper.old.version>3.4.14</zookeeper.old.version>
    <zookeeper.oldest.mixed.version>3.5.10</zookeeper.oldest.mixed.version>
    <curator.version>5.9.0</curator.version>
    <!-- A KDC for tests. -->
    <kerby.version>2.1.2</kerby.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-tcnative-classes</artifactId>
        <version>${tcnative.version}</version>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-tcnative-boringssl-static</artifactId>
        <version>${tcnative.version}</version>
        <classifier>linux-x86_64</classifier>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-tcnative-boringssl-static</artifactId>
        <version>${tcnative.version}</version>
        <classifier>linux-aarch_64</classifier>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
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
        <artifactId>paddock-cli</artifactId>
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
        <artifactId>paddock-tools</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.paddock</groupId>
        <artifactId>paddock-distribution</artifactId>
        <version>${project.version}</version>
        <type>pom</type>
      </dependency>
      <dependency>
        <groupId>io.paddock</groupId>
        <artifactId>paddock-testing</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.paddock</groupId>
        <artifactId>paddock-test-support</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-core</artifactId>
        <version>${micrometer.version}</version>
      </dependency>
      <!-- Always "provided": neither javac nor the JVM needs the annotations' classes in an application. -->
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jctools</groupId>
        <artifactId>jctools-core</artifactId>
        <version>${jctools.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jline</groupId>
        <artifactId>jline-reader</artifactId>
        <version>${jline.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jline</groupId>
        <artifactId>jline-terminal-jni</artifactId>
        <version>${jline.version}</version>
      </dependency>
      <dependency>
        <groupId>commons-cli</groupId>
        <artifactId>commons-cli</artifactId>
        <version>${commons.cli.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson.core</groupId>
        <artifactId>jackson-core</artifactId>
        <version>${jackson2.version}</version>
      </dependency>
      <dependency>
        <groupId>tools.jackson.core</groupId>
        <artifactId>jackson-core</artifactId>
        <version>${jackson.version}</version>
      </dependency>
      <dependency>
        <groupId>tools.jackson.jr</groupId>
        <artifactId>jackson-jr-objects</artifactId>
        <version>${jackson.version}</version>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.zookeeper</groupId>
        <artifactId>zookeeper</artifactId>
        <version>${zookeeper.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.curator</groupId>
        <artifactId>curator-recipes</artifactId>
        <version>${curator.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.curator</groupId>
        <artifactId>curator-x-discovery</artifactId>
        <version>${curator.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.curator</groupId>
        <artifactId>curator-test</artifactId>
        <version>${curator.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.kerby</groupId>
        <artifactId>kerb-simplekdc</artifactId>
        <version>${kerby.version}</version>
        <!-- For its administration from another machine. -->
        <exclusions>
          <exclusion>
            <groupId>org.jline</groupId>
            <artifactId>jline</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.jboss.xnio</groupId>
            <artifactId>xnio-api</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson.core</groupId>
        <artifactId>jackson-databind</artifactId>
        <version>${jackson2.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>org.xerial.snappy</groupId>
        <artifactId>snappy-java</artifactId>
        <version>1.1.10.13</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <!-- Not jar, because each build packs all jars again. .mvn/stale-classes.xml looks at their classes instead. -->
            <fileExtensions>
              <fileExtension>class</fileExtension>
            </fileExtensions>
            <compilerArgs>
              <arg>-Xlint:all,-processing,-classfile,-options,-serial</arg>
              <arg>-Werror</arg>
              <!-- The first concatenation of each shape would otherwise be linked when it is first met: in an election. -->
              <arg>-XDstringConcat=inline</arg>
              <!-- ArchitectureTest asks for a package-info of every package, and sees classes only. -->
              <arg>-Xpkginfo:always</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <enableAssertions>true</enableAssertions>
            <trimStackTrace>false</trimStackTrace>
            <statelessTestsetInfoReporter>
              <disable>${test.hideClasses}</disable>
            </statelessTestsetInfoReporter>
            <systemPropertyVariables>
              <!-- The root of the checkout: fixtures, scripts, the exploded distribution and Apache's jars are found below it. -->
              <paddock.root>${maven.multiModuleProjectDirectory}</paddock.root>
              <test.log>${project.build.directory}/surefire-reports/output-${surefire.forkNumber}.txt</test.log>
              <test.quiet>${test.quiet}</test.quiet>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <!-- A jar with unchanged classes would otherwise keep the commit of an earlier build. -->
            <forceCreation>true</forceCreation>
            <archive>
              <manifest>
                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              </manifest>
              <manifestEntries>
                <Automatic-Module-Name>${module.name}</Automatic-Module-Name>
                <Git-Commit>${paddock.commit}</Git-Commit>
              </manifestEntries>
            </archive>
          </configuration>
        </plugin>
        <!--
          Adds the module descriptor to the finished jar, so the compiler and the tests stay on the class path. It writes local
          times, so .mvn/jvm.config sets the time zone to keep the jars reproducible.
        -->
        <plugin>
          <groupId>org.moditect</groupId>
          <artifactId>moditect-maven-plugin</artifactId>
          <version>1.3.0.Final</version>
          <executions>
            <execution>
              <id>module-descriptor</id>
              <phase>package</phase>
              <goals>
                <goal>add-module-info</goal>
              </goals>
              <configuration>
                <overwriteExistingFiles>true</overwriteExistingFiles>
                <module>
                  <moduleInfoFile>${module.descriptor}</moduleInfoFile>
                </module>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <quiet>true</quiet>
            <doclint>none</doclint>
            <notimestamp>true</notimestamp>
            <detectJavaApiLink>false</detectJavaApiLink>
            <!-- The sources are compiled without module descriptors. -->
            <legacyMode>true</legacyMode>
            <failOnError>false</failOnError>
            <additionalJOptions>
              <additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption>
              <additionalJOption>-J-XX:+UseSerialGC</additionalJOption>
            </additionalJOptions>
          </configuration>
          <executions>
            <execution>
              <!-- Behind the tests: who only packs does not wait for it. -->
              <id>documentation</id>
              <phase>verify</phase>
              <goals>
                <goal>jar</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-source-plugin</artifactId>
          <version>3.5.0</version>
          <executions>
            <execution>
              <id>sources</id>
              <goals>
                <goal>jar-no-fork</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-assembly-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>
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
      <!-- mvnw chooses a recent Maven itself. An IDE or a plain mvn does not. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <id>tool-versions</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.10.0,)</version>
                  <message>Paddock builds with Maven 3.10 or newer, and this is Maven ${maven.version}. Run ./mvnw, which has its own copy.</message>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!--
        Sets paddock.commit, unless -D has set it: from git, else from the file that git archive fills in, else to "unknown".
        git gets the directory by name, because it would otherwise find any repository that a source archive was unpacked in.
      -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>commit</id>
            <phase>initialize</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <exportAntProperties>true</exportAntProperties>
              <target xmlns:if="ant:if">
                <available property="commit.hasGit" file="${maven.multiModuleProjectDirectory}/.git"/>
                <exec if:set="commit.hasGit" executable="git" dir="${maven.multiModuleProjectDirectory}"
                      failifexecutionfails="false" outputproperty="commit.git" errorproperty="commit.error">
                  <arg line="--git-dir=.git describe --always --dirty --abbrev=40 --exclude=*"/>
                </exec>
                <condition property="paddock.commit" value="${commit.git}">
                  <matches string="${commit.git}" pattern="^[0-9a-f]{40}"/>
                </condition>
                <loadfile property="commit.archive" srcFile="${maven.multiModuleProjectDirectory}/.mvn/commit" quiet="true">
                  <filterchain>
                    <striplinebreaks/>
                  </filterchain>
                </loadfile>
                <condition property="paddock.commit" value="${commit.archive}" else="unknown">
                  <matches string="${commit.archive}" pattern="^[0-9a-f]{40}"/>
                </condition>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>stale-classes</id>
            <phase>process-sources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="stale.root" location="${maven.multiModuleProjectDirectory}"/>
                <ant antfile="${maven.multiModuleProjectDirectory}/.mvn/stale-classes.xml" inheritRefs="true"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- ModiTect replaces a jar with a temporary file of mode 600, and "install" keeps that mode. In the phase "package", this plugin runs first. -->
            <id>readable-jars</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <setpermissions mode="644" nonPosixMode="pass">
                  <fileset dir="${project.build.directory}" includes="${project.build.finalName}.jar" erroronmissingdir="false"/>
                </setpermissions>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.12.0</version>
        <configuration>
          <java>
            <palantirJavaFormat>
              <version>2.103.0</version>
            </palantirJavaFormat>
            <removeUnusedImports/>
            <trimTrailingWhitespace/>
            <endWithNewline/>
          </java>
          <upToDateChecking>
            <enabled>true</enabled>
          </upToDateChecking>
        </configuration>
        <executions>
          <execution>
            <id>format</id>
            <phase>process-sources</phase>
            <goals>
              <goal>check</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>long</id>
      <activation>
        <property>
          <name>long</name>
        </property>
      </activation>
      <properties>
        <excludedGroups>extended</excludedGroups>
        <argLine>-XX:+UseSerialGC ${test.hugePages}</argLine>
        <!-- A module can take many minutes, so show the progress. -->
        <test.hideClasses>false</test.hideClasses>
      </properties>
    </profile>
    <profile>
      <id>extended</id>
      <activation>
        <property>
          <name>extended</name>
        </property>
      </activation>
      <properties>
        <groups>extended</groups>
        <excludedGroups/>
        <test.hideClasses>false</test.hideClasses>
      </properties>
    </profile>
    <!-- With huge pages, a test that allocates much needs at least a tenth less CPU time in a virtual machine. Only Linux has the option. -->
    <profile>
      <id>huge-pages</id>
      <activation>
        <file>
          <exists>/sys/kernel/mm/transparent_hugepage/enabled</exists>
        </file>
      </activation>
      <properties>
        <test.hugePages>-XX:+UseTransparentHugePages</test.hugePages>
      </properties>
    </profile>
    <!-- A test that -Dtest names runs, whatever its tier, and prints its output at once. -->
    <profile>
      <id>named-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <excludedGroups/>
        <test.quiet>false</test.quiet>
      </properties>
    </profile>
    <!-- Test JVMs get JaCoCo's agent. The profile of the same name in server/pom.xml covers the processes that they start. -->
    <profile>
      <id>coverage</id>
      <activation>
        <property>
          <name>coverage</name>
        </property>
      </activation>
      <properties>
        <jacoco.version>0.8.16</jacoco.version>
        <coverage.directory>${maven.multiModuleProjectDirectory}/target/coverage</coverage.directory>
        <!-- Every JVM appends to this file when it exits. -->
        <coverage.data>${coverage.directory}/jacoco.exec</coverage.data>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>${jacoco.version}</version>
            <executions>
              <execution>
                <id>coverage-agent</id>
                <goals>
                  <goal>prepare-agent</goal>
                </goals>
                <configuration>
                  <destFile>${coverage.data}</destFile>
                  <includes>
                    <include>io.paddock.*</include>
                  </includes>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <dependencies>
              <dependency>
                <groupId>org.jacoco</groupId>
                <artifactId>org.jacoco.ant</artifactId>
                <version>${jacoco.version}</version>
              </dependency>
            </dependencies>
            <executions>
              <execution>
                <!-- With -pl, any module can be the last one. So each module that has added data rewrites the report. -->
                <id>coverage-report</id>
                <phase>post-integration-test</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target xmlns:if="ant:if">
                    <taskdef resource="org/jacoco/ant/antlib.xml" classpathref="maven.plugin.classpath"/>
                    <condition property="coverage.hasNewData">
                      <and>
                        <available file="${coverage.data}"/>
                        <length file="${coverage.data}" when="greater" length="0"/>
                        <not>
                          <uptodate srcfile="${coverage.data}" targetfile="${coverage.directory}/jacoco.xml"/>
                        </not>
                      </and>
                    </condition>
                    <report if:set="coverage.hasNewData">
                      <executiondata>
                        <file file="${coverage.data}"/>
                      </executiondata>
                      <structure name="Paddock">
                        <classfiles>
                          <dirset dir="${maven.multiModuleProjectDirectory}" includes="*/target/classes,*/*/target/classes"
                                  excludes="src-test/**"/>
                        </classfiles>
                        <sourcefiles encoding="UTF-8">
                          <dirset dir="${maven.multiModuleProjectDirectory}" includes="*/src/main/java,*/*/src/main/java"/>
                        </sourcefiles>
                      </structure>
                      <html destdir="${coverage.directory}"/>
                      <xml destfile="${coverage.directory}/jacoco.xml"/>
                    </report>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- In a clone, the formatter and the linter look only at files that differ from the upstream branch. The long tier checks all files. -->
    <profile>
      <id>format-changed-files</id>
      <activation>
        <property>
          <name>!long</name>
        </property>
        <file>
          <exists>${maven.multiModuleProjectDirectory}/.git/refs/remotes/origin/HEAD</exists>
        </file>
      </activation>
      <properties>
        <lint.unchanged>.*/(${lint.same}none)</lint.unchanged>
        <lint.scope/>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <!-- Sets lint.same to a pattern of the module's unchanged files, or of none if git fails. Error Prone's patterns have no negation. -->
                <id>changed-files</id>
                <phase>initialize</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <exportAntProperties>true</exportAntProperties>
                  <target>
                    <exec executable="git" failifexecutionfails="false" outputproperty="changed.edited" errorproperty="changed.error"
                          resultproperty="changed.result">
                      <arg line="diff --name-only origin/HEAD -- src"/>
                    </exec>
                    <exec executable="git" failifexecutionfails="false" outputproperty="changed.tracked" errorproperty="changed.error">
                      <arg line="ls-files --full-name -- src"/>
                    </exec>
                    <pathconvert property="changed.others" pathsep="|">
                      <difference>
                        <tokens><string value="${changed.tracked}"/><linetokenizer/></tokens>
                        <tokens><string value="${changed.edited}"/><linetokenizer/></tokens>
                      </difference>
                      <regexpmapper from="^[\w/-]+\.java$" to="\0"/>
                    </pathconvert>
                    <condition property="lint.same" value="${changed.others}|" else="">
                      <equals arg1="${changed.result}" arg2="0"/>
                    </condition>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>com.diffplug.spotless</groupId>
              <artifactId>spotless-maven-plugin</artifactId>
              <configuration>
                <ratchetFrom>origin/HEAD</ratchetFrom>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <!-- In a profile, so that the first start does not download them. -->
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>!paddock.firstStart</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>org.junit.jupiter</groupId>
          <artifactId>junit-jupiter</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.assertj</groupId>
          <artifactId>assertj-core</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <!-- Only for modules with tests, because the parent and the log's own module cannot depend on it. -->
    <profile>
      <id>test-log</id>
      <activation>
        <property>
          <name>!paddock.firstStart</name>
        </property>
        <file>
          <exists>${basedir}/src/test/java</exists>
        </file>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.paddock</groupId>
          <artifactId>paddock-test-log</artifactId>
          <version>${project.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <!--
      What the scripts in bin build in a fresh clone: only server/target/paddock. The phase "none" also saves the download of a
      plugin, which its skip property does not.
    -->
    <profile>
      <id>first-start</id>
      <activation>
        <property>
          <name>paddock.firstStart</name>
        </property>
      </activation>
      <build>
        <!-- These classes are not linted, so a full build must not find them up to date. -->
        <directory>${project.basedir}/target/first-start</directory>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-source-plugin</artifactId>
              <executions>
                <execution>
                  <id>sources</id>
                  <phase>none</phase>
                </execution>
              </executions>
            </plugin>
            <plugin>
              <groupId>org.moditect</groupId>
              <artifactId>moditect-maven-plugin</artifactId>
              <executions>
                <execution>
                  <id>module-descriptor</id>
                  <phase>none</phase>
                </execution>
              </executions>
            </plugin>
          </plugins>
        </pluginManagement>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>tool-versions</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>format</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>default-test</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Error Prone checks each file that is not in .mvn/lint.properties. IntelliJ would not read that list. -->
    <profile>
      <id>lint</id>
      <activation>
        <property>
          <name>!idea.maven.embedder.version</name>
        </property>
      </activation>
      <properties>
        <lint.level>changed files ${lint.scope}</lint.level>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-compiler-plugin</artifactId>
              <!-- As a dependency, Error Prone is loaded once. As a javac plugin, it would be loaded and JIT-compiled again for each compilation. -->
              <dependencies>
                <dependency>
                  <groupId>org.codehaus.plexus</groupId>
                  <artifactId>plexus-compiler-javac-errorprone</artifactId>
                  <!-- The version of plexus-compiler that maven-compiler-plugin uses. -->
                  <version>2.16.2</version>
                </dependency>
                <dependency>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${errorprone.version}</version>
                </dependency>
              </dependencies>
              <configuration>
                <compilerId>javac-with-errorprone</compilerId>
                <compilerArgs combine.children="append">
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                  <!-- A switch on types is linked when it first runs, which can be in an election or in a short command. -->
                  <arg>-Xep:IfChainToSwitch:OFF</arg>
                  <arg>-XepExcludedPaths:.*/(target/generated-(test-)?sources/.*|${lint.older})|${lint.unchanged}</arg>
                </compilerArgs>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>properties-maven-plugin</artifactId>
            <version>1.5.0</version>
            <executions>
              <execution>
                <id>lint</id>
                <phase>initialize</phase>
                <goals>
                  <goal>read-project-properties</goal>
                </goals>
                <configuration>
                  <files>
                    <file>${maven.multiModuleProjectDirectory}/.mvn/lint.properties</file>
                  </files>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Maven Central requires sources, Javadoc and signatures for every library. .ci/central-bundle uses this profile. -->
    <profile>
      <id>central</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
          </plugin>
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
