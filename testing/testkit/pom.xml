<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.massifdb</groupId><artifactId>massifdb</artifactId><version>0.4.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>testkit</artifactId>
  <name>MassifDB testkit</name>
  <description>Data-driven script runner, virtual clock, scheduler, network and disk for tests and the simulation.</description>
  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>
  <dependencies>
    <dependency><groupId>io.massifdb</groupId><artifactId>kv-api</artifactId></dependency>
    <!-- Only tests call Await, and they have this library. The archive does not get it. -->
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>provided</scope></dependency>
  </dependencies>
</project>
