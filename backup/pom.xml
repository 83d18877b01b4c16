<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.massifdb</groupId><artifactId>massifdb</artifactId><version>0.4.0-SNAPSHOT</version></parent>
  <artifactId>backup</artifactId>
  <name>MassifDB backup</name>
  <description>BACKUP, RESTORE, schedules and the format of archives.</description>
  <dependencies>
    <dependency><groupId>io.massifdb</groupId><artifactId>sql-engine</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>ddl</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>sql-locks</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>execution</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>planner</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>sql-frontend</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>catalog</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>cluster</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>pgwire</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>txn-layer</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>expression</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>kv-api</artifactId></dependency>
    <dependency><groupId>org.apache.calcite</groupId><artifactId>calcite-core</artifactId></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
