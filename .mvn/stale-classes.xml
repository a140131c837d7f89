<?xml version="1.0" encoding="UTF-8"?>
<!--
  Deletes a module's classes if they are stale, so that the compiler plugin compiles them again. pom.xml runs this in each module.

  The plugin notices changed sources. Of the class path, it notices only files that the current build has written. So it would compile
  again whenever a jar is packed, and would miss a dependency that an earlier build has compiled. It also ignores its own options.
-->
<project default="delete">
  <target name="delete">
    <!-- The patterns quote these paths. On Windows, a backslash before an E would end the quotation. -->
    <pathconvert property="stale.quotedRoot" dirsep="/">
      <path location="${stale.root}"/>
    </pathconvert>
    <pathconvert property="stale.quotedTarget" dirsep="/">
      <path location="${project.build.directory}"/>
    </pathconvert>
    <pathconvert property="stale.libraries" refid="maven.test.classpath">
      <regexpmapper from="^(?!\Q${stale.quotedRoot}/\E).*" to="\0" handledirsep="true"/>
    </pathconvert>
    <!-- A weaker lint level is a prefix of a stronger one. So a build without the linter keeps linted classes, but not the reverse. -->
    <property name="stale.settings" value="${stale.libraries} ${java.runtime.version} ${java.home} lint: ${lint.level}"/>
    <property name="stale.settingsFile" location="${project.build.directory}/compiler-settings.txt"/>
    <condition property="stale.keep" value="**" else="nothing">
      <resourcecontains resource="${stale.settingsFile}" substring="${stale.settings}"/>
    </condition>
    <delete>
      <fileset dir="${project.build.directory}" includes="classes/**/*.class,test-classes/**/*.class" excludes="${stale.keep}"
               erroronmissingdir="false"/>
    </delete>
    <echo file="${stale.settingsFile}" message="${stale.settings}"/>

    <delete-if-older classes="classes" classpath="maven.compile.classpath"/>
    <delete-if-older classes="test-classes" classpath="maven.test.classpath"/>
  </target>

  <!-- Deletes all classes of one directory if any of their inputs is newer. For another module's jar, the input is the classes in it. -->
  <macrodef name="delete-if-older">
    <attribute name="classes"/>
    <attribute name="classpath"/>
    <sequential>
      <pathconvert property="stale.inputs.@{classes}" refid="@{classpath}" pathsep="," dirsep="/">
        <chainedmapper>
          <regexpmapper from="^(?!\Q${stale.quotedTarget}/@{classes}\E$$)\Q${stale.quotedRoot}/\E(.*)" to="\1" handledirsep="true"/>
          <firstmatchmapper>
            <regexpmapper from="(.*)[/\\].*-tests\.jar$$" to="\1/test-classes/**/*.class"/>
            <regexpmapper from="(.*)[/\\].*\.jar$$" to="\1/classes/**/*.class"/>
            <regexpmapper from=".*" to="\0/**/*.class"/>
          </firstmatchmapper>
        </chainedmapper>
      </pathconvert>
      <dependset>
        <sources>
          <fileset dir="${stale.root}" includes="${stale.inputs.@{classes}},.mvn/lint.properties,pom.xml,src-test/pom.xml,shaded/pom.xml"/>
          <file file="${basedir}/pom.xml"/>
          <path path="${stale.libraries}"/>
        </sources>
        <targets>
          <fileset dir="${project.build.directory}" includes="@{classes}/**/*.class"/>
        </targets>
      </dependset>
    </sequential>
  </macrodef>
</project>
