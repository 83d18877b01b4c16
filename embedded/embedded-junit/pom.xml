<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.massifdb</groupId><artifactId>massifdb</artifactId><version>0.4.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>embedded-junit</artifactId>
  <name>MassifDB embedded-junit</name>
  <description>A JUnit extension: a clean embedded cluster for each test.</description>
  <properties>
    <!-- On an older JDK these classes load, and the driver says which Java the server needs. -->
    <maven.compiler.release>17</maven.compiler.release>
    <maven.compiler.testRelease>25</maven.compiler.testRelease>
    <!-- The extension also serves tests on JUnit 5, so it is built against that. The example jdbc-hikari runs it on JUnit 6. -->
    <junit.version>5.14.5</junit.version>
  </properties>
  <dependencies>
    <dependency><groupId>io.massifdb</groupId><artifactId>embedded</artifactId></dependency>
    <!-- The tests that use the extension bring their own version of JUnit. -->
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId><scope>test</scope></dependency>
    <!-- Annotations in JUnit's classes; javac wants to see them, nobody at run time. -->
    <dependency><groupId>org.apiguardian</groupId><artifactId>apiguardian-api</artifactId><version>1.1.2</version><scope>provided</scope></dependency>
  </dependencies>
</project>
