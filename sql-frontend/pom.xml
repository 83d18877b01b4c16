<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.massifdb</groupId><artifactId>massifdb</artifactId><version>0.4.0-SNAPSHOT</version></parent>
  <artifactId>sql-frontend</artifactId>
  <name>MassifDB sql-frontend</name>
  <description>Lexer, parser, binder and deparser: SQL text to relational algebra.</description>
  <dependencies>
    <dependency><groupId>io.massifdb</groupId><artifactId>catalog</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>expression</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>kv-api</artifactId></dependency>
    <dependency><groupId>org.apache.calcite</groupId><artifactId>calcite-core</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-lang3</artifactId></dependency>
    <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- The grammar needs no template processor: it is a plain JavaCC file with a lexer of our own. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>generate-parser</id>
            <phase>generate-sources</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target xmlns:unless="ant:unless">
                <property name="grammar" location="src/main/javacc/MassifGrammar.jj"/>
                <property name="parser" location="${project.build.directory}/generated-sources/javacc/io/massifdb/sqlfrontend/parser/generated"/>
                <uptodate property="current" srcfile="${grammar}" targetfile="${parser}/MassifGrammar.java"/>
                <mkdir dir="${parser}"/>
                <java unless:set="current" classname="org.javacc.parser.Main" classpathref="maven.plugin.classpath" fork="true" failonerror="true">
                  <jvmarg value="-Dfile.encoding=UTF-8"/>
                  <arg value="-OUTPUT_DIRECTORY=${parser}"/>
                  <arg file="${grammar}"/>
                  <!-- JavaCC warns for each token that our lexer takes its place, and its own plugin cannot leave that out. -->
                  <redirector logError="true">
                    <errorfilterchain><linecontains negate="true"><contains value="USER_TOKEN_MANAGER"/></linecontains></errorfilterchain>
                  </redirector>
                </java>
              </target>
            </configuration>
          </execution>
        </executions>
        <dependencies>
          <dependency><groupId>net.java.dev.javacc</groupId><artifactId>javacc</artifactId><version>7.0.13</version></dependency>
        </dependencies>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <version>3.9.1</version>
        <executions>
          <execution>
            <goals><goal>add-source</goal></goals>
            <configuration><sources><source>${project.build.directory}/generated-sources/javacc</source></sources></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The generated parser compiles first, without lint, and only reads the tree's sources; then ours, against its classes. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>compile-generated</id>
            <phase>process-sources</phase>
            <goals><goal>compile</goal></goals>
            <configuration>
              <compileSourceRoots>
                <root>${project.build.directory}/generated-sources/javacc</root>
                <root>${project.basedir}/src/main/java</root>
              </compileSourceRoots>
              <includes><include>**/generated/*.java</include></includes>
              <failOnWarning>false</failOnWarning>
              <showWarnings>false</showWarnings>
              <compilerArgs combine.self="override"><arg>-Xlint:none</arg><arg>-nowarn</arg><arg>-implicit:none</arg></compilerArgs>
              <annotationProcessorPaths combine.self="override"/>
              <proc>none</proc>
            </configuration>
          </execution>
          <execution>
            <id>default-compile</id>
            <configuration>
              <compileSourceRoots><root>${project.basedir}/src/main/java</root></compileSourceRoots>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
