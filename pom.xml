<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.massifdb</groupId>
  <artifactId>massifdb</artifactId>
  <version>0.4.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>MassifDB</name>
  <description>A distributed SQL database in Java: PostgreSQL protocol, Apache Calcite, Raft, RocksDB.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>kv-api</module>
    <module>testing/testkit</module>
    <module>expression</module>
    <module>raft</module>
    <module>range-store</module>
    <module>txn-layer</module>
    <module>cluster</module>
    <module>catalog</module>
    <module>pgwire</module>
    <module>conninfo</module>
    <module>sql-frontend</module>
    <module>system-catalog</module>
    <module>planner</module>
    <module>execution</module>
    <module>sql-locks</module>
    <module>ddl</module>
    <module>sql-engine</module>
    <module>backup</module>
    <module>changefeed</module>
    <module>jdbc-driver</module>
    <module>server</module>
    <!-- The tests of these two take longest, so they begin first. -->
    <module>testing/sql-tests</module>
    <module>testing/simulation</module>
    <module>embedded/embedded</module>
    <module>embedded/embedded-junit</module>
    <module>embedded/embedded-light</module>
    <module>shell</module>
    <module>importer</module>
    <module>sqllogictest</module>
    <module>testing/fuzzer</module>
    <module>benchmarks</module>
    <module>distribution</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-01T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>25</maven.compiler.release>
    <!-- Stack traces need no names of local variables, and those would make the jars a tenth larger. -->
    <maven.compiler.debuglevel>source,lines</maven.compiler.debuglevel>
    <argLine/>
    <!-- What a test class prints and logs goes into a file beside its report, so that a passing run is quiet. -->
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <!-- Tests run much code a few times: the optimising JIT would take a core and give little back. -->
    <massif.test.jit>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -XX:+UseSerialGC -Xms512m</massif.test.jit>
    <massif.test.pages/>
    <!-- A module runs its tests in two JVMs if they often wait for a cluster, or if the rest of the build waits for them. -->
    <massif.test.forks>2</massif.test.forks>
    <!-- The quick test classes of "server" and "sql-tests" run side by side in one JVM. The slow ones expect a JVM to themselves. -->
    <massif.test.concurrent>true</massif.test.concurrent>
    <massif.test.concurrent.junit>
      junit.jupiter.execution.parallel.enabled = ${massif.test.concurrent}
      junit.jupiter.execution.parallel.mode.classes.default = concurrent
      junit.jupiter.execution.parallel.config.strategy = fixed
      junit.jupiter.execution.parallel.config.fixed.parallelism = 3
      junit.jupiter.execution.parallel.config.fixed.max-pool-size = 3
      junit.jupiter.testclass.order.default = org.junit.jupiter.api.ClassOrderer$OrderAnnotation
    </massif.test.concurrent.junit>
    <massif.test.sql.forks>1</massif.test.sql.forks>
    <!-- JUnit tags that "mvn verify" leaves out. The profiles of the same names run them. -->
    <massif.test.excluded>slow,long</massif.test.excluded>
    <!-- True prints a line for each test class. -->
    <massif.test.progress>false</massif.test.progress>
    <massif.processes.required>true</massif.processes.required>
    <!-- The build directory of each module; the profiles "quick" and "lint" have their own. -->
    <massif.target>target</massif.target>
    <!-- Modules that no application depends on set this, and get no Maven artifacts in the profile "release". -->
    <maven.deploy.skip>false</maven.deploy.skip>
    <maven.javadoc.skip>${maven.deploy.skip}</maven.javadoc.skip>
    <!-- Libraries, in alphabetical order. -->
    <assertj.version>3.27.7</assertj.version>
    <archunit.version>1.5.1</archunit.version>
    <awaitility.version>4.4.1</awaitility.version>
    <aws-sdk.version>2.61.10</aws-sdk.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <commons-codec.version>1.23.0</commons-codec.version>
    <!-- Stored vectors and indexes hold what its stemmers gave: see docs/internals/formats/search.md. -->
    <lucene.version>9.12.3</lucene.version>
    <caffeine.version>3.3.1</caffeine.version>
    <calcite.version>1.43.0</calcite.version>
    <commons-lang3.version>3.22.0</commons-lang3.version>
    <errorprone.version>2.54.0</errorprone.version>
    <google-java-format.version>2.0.0</google-java-format.version>
    <guava.version>33.8.0-jre</guava.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <hikaricp.version>7.1.0</hikaricp.version>
    <!-- Calcite needs Jackson 2, so Jackson 3 would be a second copy. -->
    <jackson.version>2.23.1</jackson.version>
    <jacoco.version>0.8.16</jacoco.version>
    <japicmp.version>1.1.0</japicmp.version>
    <narayana.version>7.3.4.Final</narayana.version>
    <!-- Indexes hold its sort keys: see docs/internals/formats before you change it. -->
    <icu4j.version>76.1</icu4j.version>
    <jline.version>4.7.1</jline.version>
    <jmh.version>1.37</jmh.version>
    <!-- From 1.10 on, jqwik prints an unrelated message into every test run. -->
    <jqwik.version>1.9.3</jqwik.version>
    <jspecify.version>1.0.1</jspecify.version>
    <junit.version>6.1.3</junit.version>
    <logback.version>1.6.10</logback.version>
    <netty.version>4.2.22.Final</netty.version>
    <nullaway.version>0.14.4</nullaway.version>
    <opentelemetry.version>1.69.1</opentelemetry.version>
    <pgvector.version>0.1.6</pgvector.version>
    <picocli.version>4.7.7</picocli.version>
    <postgresql.version>42.7.15</postgresql.version>
    <preact.version>10.28.0</preact.version>
    <prometheus.version>1.10.0</prometheus.version>
    <!-- Our classes do not run on an older Protobuf than they were built with, and embedded mode must run on Spring Boot's. -->
    <protobuf.version>4.36.2</protobuf.version>
    <rocksdb.version>11.14.0</rocksdb.version>
    <selenium.version>4.55.0</selenium.version>
    <slf4j.version>2.0.20</slf4j.version>
    <sql-logic-test.version>0.3</sql-logic-test.version>
    <stringprep.version>2.4</stringprep.version>
    <tpch.version>1.4</tpch.version>
    <uplot.version>1.6.30</uplot.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-bom</artifactId><version>${protobuf.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.ibm.icu</groupId><artifactId>icu4j</artifactId><version>${icu4j.version}</version></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-bom</artifactId><version>${opentelemetry.version}</version><type>pom</type><scope>import</scope></dependency>
      <!-- Our own modules -->
      <dependency><groupId>io.massifdb</groupId><artifactId>kv-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>testkit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>expression</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>raft</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>range-store</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>txn-layer</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>cluster</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>catalog</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>pgwire</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>conninfo</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>sql-frontend</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>system-catalog</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>planner</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>execution</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>sql-locks</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>ddl</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>sql-engine</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>backup</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>changefeed</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>jdbc-driver</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>server</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>embedded</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>embedded-junit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>shell</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>importer</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>sqllogictest</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>fuzzer</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>simulation</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>benchmarks</artifactId><version>${project.version}</version></dependency>
      <!-- Libraries -->
      <dependency><groupId>org.apache.calcite</groupId><artifactId>calcite-core</artifactId><version>${calcite.version}</version>
        <!-- The planner cannot reach these, which LibrariesTest checks; see ADR 0120. -->
        <exclusions>
          <exclusion><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></exclusion>
          <exclusion><groupId>com.google.uzaygezen</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>com.yahoo.datasketches</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>commons-io</groupId><artifactId>commons-io</artifactId></exclusion>
          <exclusion><groupId>net.hydromatic</groupId><artifactId>aggdesigner-algorithm</artifactId></exclusion>
          <exclusion><groupId>org.apache.calcite.avatica</groupId><artifactId>avatica-metrics</artifactId></exclusion>
          <exclusion><groupId>org.apache.commons</groupId><artifactId>commons-dbcp2</artifactId></exclusion>
          <exclusion><groupId>org.apache.httpcomponents.client5</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>org.apache.httpcomponents.core5</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>org.locationtech.jts.io</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>org.locationtech.proj4j</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-lang3</artifactId><version>${commons-lang3.version}</version></dependency>
      <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><version>${errorprone.version}</version></dependency>
      <!-- google-java-format's; Calcite brings an older one. -->
      <dependency><groupId>org.commonmark</groupId><artifactId>commonmark</artifactId><version>0.33.0</version></dependency>
      <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-gfm-tables</artifactId><version>0.33.0</version></dependency>
      <dependency><groupId>org.checkerframework</groupId><artifactId>checker-qual</artifactId><version>4.5.0</version></dependency>
      <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>${guava.version}</version></dependency>
      <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId><version>${caffeine.version}</version></dependency>
      <dependency><groupId>com.ongres.stringprep</groupId><artifactId>stringprep</artifactId><version>${stringprep.version}</version></dependency>
      <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><version>${rocksdb.version}</version></dependency>
      <dependency><groupId>org.jline</groupId><artifactId>jline</artifactId><version>${jline.version}</version></dependency>
      <dependency><groupId>commons-codec</groupId><artifactId>commons-codec</artifactId><version>${commons-codec.version}</version></dependency>
      <dependency><groupId>org.apache.lucene</groupId><artifactId>lucene-analysis-common</artifactId><version>${lucene.version}</version>
        <!-- Snowball's stemmers and the lists of stop words need no class of Lucene. -->
        <exclusions>
          <exclusion><groupId>org.apache.lucene</groupId><artifactId>lucene-core</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpg-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcutil-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId><version>${aws-sdk.version}</version>
        <!-- The JDK's own HTTP client serves instead. -->
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId><version>${aws-sdk.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>${postgresql.version}</version></dependency>
      <dependency><groupId>com.pgvector</groupId><artifactId>pgvector</artifactId><version>${pgvector.version}</version></dependency>
      <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId><version>${hikaricp.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-core</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-instrumentation-jvm</artifactId><version>${prometheus.version}</version></dependency>
      <!-- The console's StaticFiles names these two versions in its paths. -->
      <dependency><groupId>org.webjars.npm</groupId><artifactId>preact</artifactId><version>${preact.version}</version></dependency>
      <dependency><groupId>org.webjars.npm</groupId><artifactId>uplot</artifactId><version>${uplot.version}</version></dependency>
      <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><version>${selenium.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>jul-to-slf4j</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>net.hydromatic</groupId><artifactId>sql-logic-test</artifactId><version>${sql-logic-test.version}</version></dependency>
      <dependency><groupId>io.trino.tpch</groupId><artifactId>tpch</artifactId><version>${tpch.version}</version></dependency>
      <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><version>${jqwik.version}</version></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>com.google.googlejavaformat</groupId><artifactId>google-java-format</artifactId><version>${google-java-format.version}</version></dependency>
      <dependency><groupId>com.github.siom79.japicmp</groupId><artifactId>japicmp</artifactId><version>${japicmp.version}</version></dependency>
      <dependency><groupId>org.jboss.narayana.jta</groupId><artifactId>narayana-jta</artifactId><version>${narayana.version}</version></dependency>
      <dependency><groupId>jakarta.transaction</groupId><artifactId>jakarta.transaction-api</artifactId><version>2.0.1</version></dependency>
      <dependency><groupId>org.jboss.logging</groupId><artifactId>jboss-logging</artifactId><version>3.6.3.Final</version></dependency>
      <dependency><groupId>org.jboss</groupId><artifactId>jboss-transaction-spi</artifactId><version>8.0.0.Final</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <directory>${project.basedir}/${massif.target}</directory>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <resource>
        <!-- Each jar may travel alone. -->
        <directory>${maven.multiModuleProjectDirectory}</directory>
        <includes><include>LICENSE</include><include>NOTICE</include></includes>
        <targetPath>META-INF</targetPath>
      </resource>
    </resources>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>5.1.14</version>
          <configuration>
            <protoc>${protobuf.version}</protoc>
            <embedSourcesInClassOutputs>true</embedSourcesInClassOutputs>
          </configuration>
          <executions><execution><goals><goal>generate</goal></goals></execution></executions>
        </plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId><version>3.7.0</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <archive><manifest><addDefaultImplementationEntries>true</addDefaultImplementationEntries></manifest></archive>
          </configuration>
        </plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.8.1</version></plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion><version>[3.10,)</version></requireMavenVersion>
                <requireJavaVersion><version>[25,)</version></requireJavaVersion>
                <requireUpperBoundDeps/>
                <banDuplicatePomDependencyVersions/>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <showWarnings>true</showWarnings>
          <failOnWarning>true</failOnWarning>
          <compilerArgs>
            <arg>-Xlint:all,-path,-classfile,-this-escape,-try,-processing,-serial,-requires-automatic,-requires-transitive-automatic</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Tests in many modules simulate from a seed, so they get the simulator's identity hash codes. Those named *IT start nodes without. -->
          <argLine>${massif.test.jit} ${massif.test.pages} -XX:+UseCompactObjectHeaders @{argLine} --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow --add-opens java.base/java.lang=ALL-UNNAMED -XX:+UnlockExperimentalVMOptions -XX:hashCode=3 -XX:SymbolTableSize=262144 -Xss8m</argLine>
          <excludedGroups>${massif.test.excluded}</excludedGroups>
          <!-- The default, the order of the file system, differs between two clones. -->
          <runOrder>alphabetical</runOrder>
          <printSummary>${massif.test.progress}</printSummary>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- One warm JVM stands in for the forks of javac that Error Prone needs. -->
      <id>compile-server</id>
      <activation><os><family>unix</family></os></activation>
      <properties>
        <maven.compiler.executable>${maven.multiModuleProjectDirectory}/.mvn/javac</maven.compiler.executable>
      </properties>
    </profile>
    <profile>
      <!-- Large pages make tests faster, above all in a virtual machine. Where they are switched off, the JVM need not say so. -->
      <id>huge-pages</id>
      <activation><file><exists>/sys/kernel/mm/transparent_hugepage/enabled</exists></file></activation>
      <properties><massif.test.pages>-XX:+UseTransparentHugePages -Xlog:pagesize=off</massif.test.pages></properties>
    </profile>
    <profile>
      <!-- Generated sources (protobuf, parser) compile first, alone and without lint; then ours, against their classes. -->
      <id>generated-sources</id>
      <activation><file><exists>src/main/proto</exists></file></activation>
      <build>
        <plugins>
          <plugin><groupId>io.github.ascopes</groupId><artifactId>protobuf-maven-plugin</artifactId></plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>compile-generated</id>
                <phase>process-sources</phase>
                <goals><goal>compile</goal></goals>
                <configuration>
                  <compileSourceRoots><root>${project.build.directory}/generated-sources/protobuf</root></compileSourceRoots>
                  <!-- Line numbers of generated messages explain no failure, and are a tenth of their size. -->
                  <debuglevel>source</debuglevel>
                  <failOnWarning>false</failOnWarning>
                  <showWarnings>false</showWarnings>
                  <compilerArgs combine.self="override"><arg>-Xlint:none</arg><arg>-nowarn</arg></compilerArgs>
                  <annotationProcessorPaths combine.self="override"/>
                  <proc>none</proc>
                </configuration>
              </execution>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compileSourceRoots><root>${project.basedir}/src/main/java</root></compileSourceRoots>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- For ./massif: no warnings and no enforcer. It builds in target/quick, so that "mvn verify" never takes its classes for checked ones. -->
      <id>quick</id>
      <properties>
        <massif.target>target/quick</massif.target>
        <enforcer.skip>true</enforcer.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <failOnWarning>false</failOnWarning>
              <showWarnings>false</showWarnings>
              <compilerArgs combine.self="override"><arg>-Xlint:none</arg></compilerArgs>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- "mvn -Plint test-compile" runs Error Prone on all sources, and NullAway on the main sources. -->
      <id>lint</id>
      <properties>
        <massif.target>target/lint</massif.target>
        <errorprone.options>-XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/target/lint/generated-.* -Xep:ArrayRecordComponent:OFF -Xep:StringSplitter:OFF -Xep:MissingSummary:OFF -Xep:InlineMeSuggester:OFF -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=true</errorprone.options>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <fork>true</fork>
              <compilerArgs combine.children="append">
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerArgs combine.children="append"><arg>-Xplugin:ErrorProne ${errorprone.options} -Xep:NullAway:ERROR</arg></compilerArgs>
                </configuration>
              </execution>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <compilerArgs combine.children="append"><arg>-Xplugin:ErrorProne ${errorprone.options} -Xep:NullAway:OFF</arg></compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- For "./massif package" and its test: sources, Javadoc, and a Maven repository in distribution/target/package. -->
      <id>release</id>
      <activation><property><name>massif.processes</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.5.0</version>
            <configuration><skipSource>${maven.deploy.skip}</skipSource></configuration>
            <executions><execution><goals><goal>jar-no-fork</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <configuration>
              <excludePackageNames>*.proto:*.v1:*.generated:io.massifdb.jdbc.internal:io.massifdb.jdbc.internal.*</excludePackageNames>
              <doclint>none</doclint>
              <quiet>true</quiet>
              <use>false</use>
              <detectOfflineLinks>false</detectOfflineLinks>
              <additionalOptions><option>--no-fonts</option></additionalOptions>
              <additionalJOptions><option>-J-XX:TieredStopAtLevel=1</option><option>-J-XX:+UseSerialGC</option></additionalJOptions>
            </configuration>
            <executions><execution><goals><goal>jar</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <!-- Not the deploy plugin, which leaves its metadata in the user's local repository. -->
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>empty-package-folder</id>
                <inherited>false</inherited>
                <phase>prepare-package</phase>
                <goals><goal>run</goal></goals>
                <configuration><target><delete dir="${project.basedir}/distribution/target/package"/></target></configuration>
              </execution>
              <execution>
                <id>fill-repository</id>
                <phase>package</phase>
                <goals><goal>run</goal></goals>
                <configuration>
                  <skip>${maven.deploy.skip}</skip>
                  <target>
                    <property name="folder" location="${maven.multiModuleProjectDirectory}/distribution/target/package/repository/io/massifdb/${project.artifactId}/${project.version}"/>
                    <copy file="${project.basedir}/pom.xml" tofile="${folder}/${project.build.finalName}.pom"/>
                    <copy todir="${folder}">
                      <fileset dir="${project.build.directory}" includes="${project.build.finalName}*.jar"/>
                    </copy>
                    <checksum algorithm="SHA-1" fileext=".sha1"><fileset dir="${folder}" includes="*.jar,*.pom"/></checksum>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Runs only the tests with the tag "slow". Their reports have a folder of their own, because a class may have tests of both kinds. -->
      <id>slow</id>
      <properties>
        <massif.test.excluded>long</massif.test.excluded>
        <massif.test.concurrent>false</massif.test.concurrent>
        <massif.test.sql.forks>${massif.test.forks}</massif.test.sql.forks>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>default-test</id>
                <configuration>
                  <groups>slow</groups>
                  <reportsDirectory>${project.build.directory}/slow/surefire-reports</reportsDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- For a second run right after "mvn verify": it uses the classes that are there. -->
      <id>compiled</id>
      <properties>
        <enforcer.skip>true</enforcer.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration><skipMain>true</skipMain><skip>true</skip></configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- All modules append to one file, so a test counts for every module whose code it runs. -->
      <id>coverage</id>
      <properties>
        <massif.test.excluded>long,redefines-classes</massif.test.excluded>
        <massif.test.concurrent>false</massif.test.concurrent>
        <massif.test.sql.forks>${massif.test.forks}</massif.test.sql.forks>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>${jacoco.version}</version>
            <configuration>
              <destFile>${maven.multiModuleProjectDirectory}/target/jacoco.exec</destFile>
              <dataFile>${maven.multiModuleProjectDirectory}/target/jacoco.exec</dataFile>
              <excludes><exclude>**/proto/**</exclude><exclude>**/v1/**</exclude><exclude>**/*generated/**</exclude></excludes>
            </configuration>
            <executions>
              <execution>
                <goals><goal>prepare-agent</goal></goals>
                <configuration><includes><include>io.massifdb.*</include></includes></configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- A slow test runs when -Dtest names it, and its output is shown. -->
      <id>named-test</id>
      <activation><property><name>test</name></property></activation>
      <properties>
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
        <massif.test.progress>true</massif.test.progress>
        <massif.test.excluded>long</massif.test.excluded>
        <massif.test.concurrent>false</massif.test.concurrent>
      </properties>
    </profile>
    <profile>
      <!-- Long tests have the machine to themselves, and the JIT and collector of a node. -->
      <id>long</id>
      <activation><property><name>massif.long</name></property></activation>
      <properties>
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
        <massif.test.jit/>
        <massif.test.excluded/>
        <massif.test.concurrent>false</massif.test.concurrent>
        <massif.test.forks>1</massif.test.forks>
      </properties>
    </profile>
    <profile>
      <!-- For "./massif test": modules that do not have the test's file compile no tests. -->
      <id>other-module-has-the-test</id>
      <activation>
        <property><name>massif.test.file</name></property>
        <file><missing>${basedir}/${massif.test.file}</missing></file>
      </activation>
      <properties>
        <maven.test.skip>true</maven.test.skip>
      </properties>
    </profile>
  </profiles>
</project>
