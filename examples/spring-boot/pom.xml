<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId><version>4.2.1</version><relativePath/></parent>
  <groupId>example</groupId>
  <artifactId>spring-boot</artifactId>
  <version>1.0</version>

  <properties>
    <java.version>25</java.version>
    <massif.version>0.4.0-SNAPSHOT</massif.version>
  </properties>

  <dependencies>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-data-jpa</artifactId></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-flyway</artifactId></dependency>
    <!-- To Flyway and Hibernate, MassifDB is PostgreSQL. -->
    <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-database-postgresql</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>jdbc-driver</artifactId><version>${massif.version}</version><scope>runtime</scope></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>embedded</artifactId><version>${massif.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-data-jpa-test</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
