<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.massifdb</groupId>
  <artifactId>massifdb</artifactId>
  <version>0.1.0-SNAPSHOT</version>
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
    <module>testkit</module>
    <module>expression</module>
    <module>raft</module>
    <module>range-store</module>
    <module>txn-layer</module>
    <module>cluster</module>
    <module>catalog</module>
    <module>pgwire</module>
    <module>sql-frontend</module>
    <module>system-catalog</module>
    <module>planner</module>
    <module>execution</module>
    <module>ddl</module>
    <module>sql-engine</module>
    <module>backup</module>
    <module>changefeed</module>
    <module>jdbc-driver</module>
    <module>server</module>
    <module>sql-tests</module>
    <module>embedded</module>
    <module>embedded-junit</module>
    <module>shell</module>
    <module>sqllogictest</module>
    <module>simulation</module>
    <module>benchmarks</module>
    <module>distribution</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-01T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>25</maven.compiler.release>
    <argLine/>
    <!-- Tests run much code a few times: the optimising JIT would take a core and give little back. -->
    <massif.test.jit>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -XX:+UseSerialGC -Xms512m</massif.test.jit>
    <!-- JVMs that run the tests of server, simulation and distribution, beside which little else builds. -->
    <massif.test.forks>2</massif.test.forks>
    <!-- Tests with the tag "long" run with -Dmassif.long. A second tag names their part of .ci/run. -->
    <massif.test.excluded>long</massif.test.excluded>
    <massif.processes.required>true</massif.processes.required>
    <!-- The build directory of each module; the profile "quick" has its own. -->
    <massif.target>target</massif.target>
    <!-- Modules that no application depends on set this, and get no Maven artifacts in the profile "release". -->
    <maven.deploy.skip>false</maven.deploy.skip>
    <maven.javadoc.skip>${maven.deploy.skip}</maven.javadoc.skip>
    <errorprone.options>-XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/target/generated-.* -Xep:ArrayRecordComponent:OFF -Xep:StringSplitter:OFF -Xep:MissingSummary:OFF -Xep:InlineMeSuggester:OFF -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=true</errorprone.options>
    <!-- Libraries, in alphabetical order. -->
    <assertj.version>3.27.7</assertj.version>
    <archunit.version>1.5.0</archunit.version>
    <aws-sdk.version>2.59.7</aws-sdk.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <commons-codec.version>1.16.0</commons-codec.version>
    <!-- Stored vectors and indexes hold what its stemmers gave: see docs/formats/search.md. -->
    <lucene.version>9.12.3</lucene.version>
    <caffeine.version>3.3.1</caffeine.version>
    <calcite.version>1.42.0</calcite.version>
    <commons-lang3.version>3.18.0</commons-lang3.version>
    <cron-utils.version>9.2.1</cron-utils.version>
    <errorprone.version>2.50.0</errorprone.version>
    <google-java-format.version>2.0.0</google-java-format.version>
    <guava.version>33.8.0-jre</guava.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <hikaricp.version>7.1.0</hikaricp.version>
    <jackson.version>2.18.6</jackson.version>
    <japicmp.version>0.27.0</japicmp.version>
    <!-- Indexes hold its sort keys: see docs/formats before you change it. -->
    <icu4j.version>76.1</icu4j.version>
    <jline.version>4.5.0</jline.version>
    <jmh.version>1.37</jmh.version>
    <jqwik.version>1.10.1</jqwik.version>
    <jspecify.version>1.0.1</jspecify.version>
    <junit.version>5.14.4</junit.version>
    <netty.version>4.2.20.Final</netty.version>
    <nullaway.version>0.14.3</nullaway.version>
    <opentelemetry.version>1.69.1</opentelemetry.version>
    <picocli.version>4.7.7</picocli.version>
    <postgresql.version>42.7.14</postgresql.version>
    <preact.version>10.26.4</preact.version>
    <prometheus.version>1.9.0</prometheus.version>
    <protobuf.version>4.36.2</protobuf.version>
    <rocksdb.version>11.8.1</rocksdb.version>
    <selenium.version>4.53.0</selenium.version>
    <slf4j.version>2.0.18</slf4j.version>
    <sql-logic-test.version>0.3</sql-logic-test.version>
    <stringprep.version>2.2</stringprep.version>
    <tpch.version>1.2</tpch.version>
    <uplot.version>1.6.30</uplot.version>
    <!-- Where shared test data lives; .ci/run sets them from MASSIF_SHARED. Empty means: skip loudly. -->
    <massif.etcd.testdata/>
    <massif.shared/>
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
      <dependency><groupId>io.massifdb</groupId><artifactId>sql-frontend</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>system-catalog</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>planner</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>execution</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>ddl</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>sql-engine</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>backup</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>changefeed</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>jdbc-driver</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>server</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>embedded</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>embedded-junit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>shell</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>sqllogictest</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>simulation</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.massifdb</groupId><artifactId>benchmarks</artifactId><version>${project.version}</version></dependency>
      <!-- Libraries -->
      <dependency><groupId>org.apache.calcite</groupId><artifactId>calcite-core</artifactId><version>${calcite.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-lang3</artifactId><version>${commons-lang3.version}</version></dependency>
      <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><version>2.52.0</version></dependency>
      <!-- google-java-format's; Calcite brings an older one. -->
      <dependency><groupId>org.commonmark</groupId><artifactId>commonmark</artifactId><version>0.29.0</version></dependency>
      <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-gfm-tables</artifactId><version>0.29.0</version></dependency>
      <dependency><groupId>org.checkerframework</groupId><artifactId>checker-qual</artifactId><version>3.55.1</version></dependency>
      <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>${guava.version}</version></dependency>
      <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId><version>${caffeine.version}</version></dependency>
      <dependency><groupId>com.ongres.stringprep</groupId><artifactId>stringprep</artifactId><version>${stringprep.version}</version></dependency>
      <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><version>${rocksdb.version}</version></dependency>
      <dependency><groupId>org.jline</groupId><artifactId>jline</artifactId><version>${jline.version}</version></dependency>
      <dependency><groupId>commons-codec</groupId><artifactId>commons-codec</artifactId><version>${commons-codec.version}</version></dependency>
      <dependency><groupId>org.apache.lucene</groupId><artifactId>lucene-analysis-common</artifactId><version>${lucene.version}</version></dependency>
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
      <dependency><groupId>com.cronutils</groupId><artifactId>cron-utils</artifactId><version>${cron-utils.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>${postgresql.version}</version></dependency>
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
      <dependency><groupId>net.hydromatic</groupId><artifactId>sql-logic-test</artifactId><version>${sql-logic-test.version}</version></dependency>
      <dependency><groupId>io.trino.tpch</groupId><artifactId>tpch</artifactId><version>${tpch.version}</version></dependency>
      <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><version>${jqwik.version}</version></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>com.google.googlejavaformat</groupId><artifactId>google-java-format</artifactId><version>${google-java-format.version}</version></dependency>
      <dependency><groupId>com.github.siom79.japicmp</groupId><artifactId>japicmp</artifactId><version>${japicmp.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <directory>${project.basedir}/${massif.target}</directory>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>3.10.3</version>
          <configuration>
            <protocVersion>${protobuf.version}</protocVersion>
            <embedSourcesInClassOutputs>true</embedSourcesInClassOutputs>
          </configuration>
          <executions><execution><goals><goal>generate</goal></goals></execution></executions>
        </plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId><version>3.6.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId><version>3.6.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.4.2</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.3.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.8.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId><version>3.1.0</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.6.2</version></plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.7.0</version>
        <executions>
          <execution>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion><version>[3.8.6,)</version></requireMavenVersion>
                <requireUpperBoundDeps/>
                <banDuplicatePomDependencyVersions/>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Finds a JDK 25 by itself; must stand before every plugin that forks java. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.3.0</version>
        <executions><execution><goals><goal>select-jdk-toolchain</goal></goals></execution></executions>
        <configuration><version>[25,)</version></configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <fork>true</fork>
          <showWarnings>true</showWarnings>
          <failOnWarning>true</failOnWarning>
          <compilerArgs>
            <arg>-Xlint:all,-path,-classfile,-this-escape,-try,-processing,-serial,-requires-automatic,-requires-transitive-automatic</arg>
            <arg>-XDcompilePolicy=simple</arg>
            <arg>--should-stop=ifError=FLOW</arg>
            <!-- Each javac lives for seconds: the optimising JIT and a concurrent collector never pay off. -->
            <arg>-J-XX:TieredStopAtLevel=1</arg>
            <arg>-J-XX:+UseSerialGC</arg>
            <arg>-J-Xms1g</arg>
            <arg>-J-Xmn600m</arg>
            <arg>-J-XX:ReservedCodeCacheSize=128m</arg>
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
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <argLine>${massif.test.jit} @{argLine} --enable-native-access=ALL-UNNAMED --add-opens java.base/java.lang=ALL-UNNAMED -XX:+UnlockExperimentalVMOptions -XX:hashCode=3 -Xss8m</argLine>
          <excludedGroups>${massif.test.excluded}</excludedGroups>
          <systemPropertyVariables>
            <massif.etcd.testdata>${massif.etcd.testdata}</massif.etcd.testdata>
            <massif.shared>${massif.shared}</massif.shared>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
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
      <!--
        For a user's build and the inner loop: no Error Prone, no lint, and javac within Maven when that runs on a JDK 25.
        It builds in target/quick, so that "mvn verify" never takes unchecked classes for up to date.
      -->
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
              <fork>false</fork>
              <failOnWarning>false</failOnWarning>
              <showWarnings>false</showWarnings>
              <annotationProcessorPaths combine.self="override"/>
            </configuration>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration><compilerArgs combine.self="override"><arg>-Xlint:none</arg></compilerArgs></configuration>
              </execution>
              <execution>
                <id>default-testCompile</id>
                <configuration><compilerArgs combine.self="override"><arg>-Xlint:none</arg></compilerArgs></configuration>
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
            <version>3.4.0</version>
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
                    <condition property="top" value="${project.basedir}" else="${project.basedir}/..">
                      <equals arg1="${project.packaging}" arg2="pom"/>
                    </condition>
                    <property name="folder" location="${top}/distribution/target/package/repository/io/massifdb/${project.artifactId}/${project.version}"/>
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
      <!-- Long tests have the machine to themselves, and the JIT and collector of a node. -->
      <id>long</id>
      <activation><property><name>massif.long</name></property></activation>
      <properties>
        <massif.test.jit/>
        <massif.test.excluded/>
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
