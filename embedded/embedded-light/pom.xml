<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.massifdb</groupId><artifactId>massifdb</artifactId><version>0.4.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>embedded-light</artifactId>
  <name>MassifDB embedded-light</name>
  <description>Embedded mode without Bouncy Castle and the console, and with RocksDB for the one platform that the classifier names.</description>
  <dependencies>
    <dependency><groupId>io.massifdb</groupId><artifactId>embedded</artifactId>
      <exclusions>
        <exclusion><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId></exclusion>
        <exclusion><groupId>org.bouncycastle</groupId><artifactId>*</artifactId></exclusion>
        <!-- The console. -->
        <exclusion><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></exclusion>
        <exclusion><groupId>org.webjars.npm</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
  </dependencies>
  <profiles>
    <profile>
      <!-- The jars of the platforms, for the Maven repository that the parent's profile of this name makes. -->
      <id>release</id>
      <activation><property><name>massif.processes</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>fetch-rocksdb</id>
                <phase>process-classes</phase>
                <goals><goal>copy</goal></goals>
                <configuration>
                  <artifact>org.rocksdb:rocksdbjni:${rocksdb.version}</artifact>
                  <outputDirectory>${project.build.directory}/rocksdb</outputDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>platforms</id>
                <phase>prepare-package</phase>
                <goals><goal>run</goal></goals>
                <configuration>
                  <target>
                    <macrodef name="platform">
                      <attribute name="classifier"/>
                      <attribute name="library"/>
                      <sequential>
                        <zip destfile="${project.build.directory}/${project.build.finalName}-@{classifier}.jar" modificationtime="${project.build.outputTimestamp}">
                          <fileset dir="${project.build.outputDirectory}"/>
                          <zipfileset src="${project.build.directory}/rocksdb/rocksdbjni-${rocksdb.version}.jar" includes="org/** librocksdbjni-@{library}"/>
                          <zipfileset dir="${maven.multiModuleProjectDirectory}/distribution/src/main/licenses" prefix="META-INF/licenses" includes="libraries.txt texts/BSD-*.txt texts/bzip2-*.txt texts/Zlib.txt"/>
                        </zip>
                        <attachartifact file="${project.build.directory}/${project.build.finalName}-@{classifier}.jar" classifier="@{classifier}" type="jar"/>
                      </sequential>
                    </macrodef>
                    <platform classifier="linux-x86_64" library="linux64.so"/>
                    <platform classifier="linux-x86_64-musl" library="linux64-musl.so"/>
                    <platform classifier="linux-aarch_64" library="linux-aarch64.so"/>
                    <platform classifier="linux-aarch_64-musl" library="linux-aarch64-musl.so"/>
                    <platform classifier="osx-x86_64" library="osx-x86_64.jnilib"/>
                    <platform classifier="osx-aarch_64" library="osx-arm64.jnilib"/>
                    <platform classifier="windows-x86_64" library="win64.dll"/>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>packaged</id>
                <phase>integration-test</phase>
                <goals><goal>test</goal></goals>
                <configuration>
                  <includes><include>**/*IT.java</include></includes>
                  <systemPropertyVariables>
                    <massif.light.jars>${project.build.directory}/${project.build.finalName}</massif.light.jars>
                  </systemPropertyVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
