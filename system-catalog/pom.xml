<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.massifdb</groupId><artifactId>massifdb</artifactId><version>0.4.0-SNAPSHOT</version></parent>
  <artifactId>system-catalog</artifactId>
  <name>MassifDB system-catalog</name>
  <description>pg_catalog, information_schema and massif_internal, their functions, and the dependency graph.</description>
  <dependencies>
    <dependency><groupId>io.massifdb</groupId><artifactId>sql-frontend</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>catalog</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>expression</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>kv-api</artifactId></dependency>
    <dependency><groupId>org.apache.calcite</groupId><artifactId>calcite-core</artifactId></dependency>
    <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId></dependency>
  </dependencies>
</project>
