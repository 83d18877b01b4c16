<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.massifdb</groupId><artifactId>massifdb</artifactId><version>0.4.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>simulation</artifactId>
  <name>MassifDB simulation</name>
  <description>The whole cluster in one thread from a seed.</description>
  <properties>
    <!-- The JDK would keep the parked virtual threads of each finished run, and with them its cluster. -->
    <argLine>-Djdk.trackAllThreads=false</argLine>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>
  <dependencies>
    <dependency><groupId>io.massifdb</groupId><artifactId>server</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>testkit</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- Tests of other modules that find planted bugs are run again with the bug. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <additionalClasspathElements>
            <additionalClasspathElement>${maven.multiModuleProjectDirectory}/raft/${massif.target}/test-classes</additionalClasspathElement>
            <additionalClasspathElement>${maven.multiModuleProjectDirectory}/range-store/${massif.target}/test-classes</additionalClasspathElement>
            <additionalClasspathElement>${maven.multiModuleProjectDirectory}/txn-layer/${massif.target}/test-classes</additionalClasspathElement>
          </additionalClasspathElements>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
