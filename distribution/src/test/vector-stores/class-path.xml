<?xml version="1.0" encoding="UTF-8"?>
<!-- Not a module of the build: it only resolves the class path of the programs beside it. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.massifdb</groupId>
  <artifactId>vector-stores-class-path</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <dependencies>
    <dependency><groupId>org.springframework.ai</groupId><artifactId>spring-ai-pgvector-store</artifactId><version>2.0.2</version></dependency>
    <dependency><groupId>dev.langchain4j</groupId><artifactId>langchain4j-pgvector</artifactId><version>1.11.0-beta19</version></dependency>
    <!-- Without Spring Boot to choose them, Maven would take older ones than Spring AI's Jackson needs. -->
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId><version>2.21</version></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId><version>3.1.7</version></dependency>
  </dependencies>
</project>
