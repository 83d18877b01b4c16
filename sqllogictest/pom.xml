<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.massifdb</groupId><artifactId>massifdb</artifactId><version>0.4.0-SNAPSHOT</version></parent>
  <artifactId>sqllogictest</artifactId>
  <name>MassifDB sqllogictest</name>
  <description>Runner of sqllogictest scripts over java.sql.</description>
  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>
  <dependencies>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>jdbc-driver</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>testkit</artifactId><scope>test</scope></dependency>
  </dependencies>
  <profiles>
    <profile>
      <!-- Maven fetches test dependencies even when it skips the tests, and this one has 111 MB. -->
      <id>corpus</id>
      <activation><property><name>!maven.test.skip</name></property></activation>
      <dependencies>
        <dependency><groupId>net.hydromatic</groupId><artifactId>sql-logic-test</artifactId><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
