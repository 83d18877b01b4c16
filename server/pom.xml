<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.massifdb</groupId><artifactId>massifdb</artifactId><version>0.4.0-SNAPSHOT</version></parent>
  <artifactId>server</artifactId>
  <name>MassifDB server</name>
  <description>The composition root: node, commands, ports and embedded mode.</description>
  <dependencies>
    <dependency><groupId>io.massifdb</groupId><artifactId>backup</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>changefeed</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>sql-engine</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>ddl</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>cluster</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>pgwire</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>catalog</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>execution</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>planner</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>sql-frontend</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>system-catalog</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>expression</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>txn-layer</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>range-store</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>raft</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>kv-api</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>jdbc-driver</artifactId></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId></dependency>
    <!-- Annotations in PgJDBC's classes; javac wants to see them, nobody at run time. -->
    <dependency><groupId>org.checkerframework</groupId><artifactId>checker-qual</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-base</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-buffer</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-classes-epoll</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-x86_64</classifier><scope>runtime</scope></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-aarch_64</classifier><scope>runtime</scope></dependency>
    <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <!-- For "massif cert" alone: an application that embeds the database does not get them. -->
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><optional>true</optional></dependency>
    <!-- For the traces of "massif start" alone, likewise. The JDK's HTTP client sends them. -->
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk-extension-autoconfigure</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-sender-jdk</artifactId><scope>runtime</scope><optional>true</optional></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-otlp</artifactId><scope>runtime</scope><optional>true</optional>
      <exclusions><exclusion><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-sender-okhttp</artifactId></exclusion></exclusions>
    </dependency>
    <!-- Only for backups in S3; the distribution brings them. -->
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId><optional>true</optional></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId><optional>true</optional></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-core</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.webjars.npm</groupId><artifactId>preact</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.webjars.npm</groupId><artifactId>uplot</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>testkit</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- The rest of the build waits for these tests, and they wait for clusters. -->
          <properties><configurationParameters>${massif.test.concurrent.junit}</configurationParameters></properties>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
