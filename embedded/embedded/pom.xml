<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.massifdb</groupId><artifactId>massifdb</artifactId><version>0.4.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>embedded</artifactId>
  <name>MassifDB embedded</name>
  <description>The one dependency for a cluster inside the application: driver, server, and faults for tests.</description>
  <properties>
    <!-- On an older JDK these classes load, and the driver says which Java the server needs. -->
    <maven.compiler.release>17</maven.compiler.release>
    <maven.compiler.testRelease>25</maven.compiler.testRelease>
  </properties>
  <dependencies>
    <dependency><groupId>io.massifdb</groupId><artifactId>jdbc-driver</artifactId>
      <exclusions>
        <exclusion><groupId>org.checkerframework</groupId><artifactId>checker-qual</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>server</artifactId><scope>runtime</scope>
      <!-- The parser of the command line, and annotations that only compilers read. -->
      <exclusions>
        <exclusion><groupId>info.picocli</groupId><artifactId>picocli</artifactId></exclusion>
        <exclusion><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId></exclusion>
        <exclusion><groupId>com.google.j2objc</groupId><artifactId>j2objc-annotations</artifactId></exclusion>
        <exclusion><groupId>org.apiguardian</groupId><artifactId>apiguardian-api</artifactId></exclusion>
        <exclusion><groupId>org.checkerframework</groupId><artifactId>checker-qual</artifactId></exclusion>
      </exclusions>
    </dependency>
  </dependencies>
</project>
