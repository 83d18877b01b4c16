<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.massifdb</groupId><artifactId>massifdb</artifactId><version>0.4.0-SNAPSHOT</version></parent>
  <artifactId>distribution</artifactId>
  <name>MassifDB distribution</name>
  <description>The released class path, the demo, and the tests over processes and over the repository.</description>
  <properties>
    <tidy.fix>false</tidy.fix>
    <!-- The installation that the profiles "quick", "release" and "processes" make. The archive is a copy of it. -->
    <massif.home>${project.basedir}/target/massif</massif.home>
    <massif.assemble.skip>true</massif.assemble.skip>
    <!-- These jars go into tools/, which no node has on its class path. LayerTest checks that none needs them. -->
    <massif.tools>benchmarks,fuzzer,simulation,sqllogictest,testkit,HdrHistogram,HikariCP,jmh-core,jopt-simple,tpch</massif.tools>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>
  <dependencies>
    <dependency><groupId>io.massifdb</groupId><artifactId>server</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>shell</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>importer</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>sqllogictest</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>fuzzer</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>benchmarks</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>simulation</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>jul-to-slf4j</artifactId></dependency>
    <dependency><groupId>io.massifdb</groupId><artifactId>embedded-junit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk-extension-autoconfigure</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-sender-jdk</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-otlp</artifactId><scope>runtime</scope>
      <exclusions><exclusion><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-sender-okhttp</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.google.googlejavaformat</groupId><artifactId>google-java-format</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.github.siom79.japicmp</groupId><artifactId>japicmp</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>org.jboss.narayana.jta</groupId><artifactId>narayana-jta</artifactId><scope>test</scope>
      <!-- The tests keep Narayana's log in files, and use no container. -->
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>jakarta.transaction</groupId><artifactId>jakarta.transaction-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.jboss.logging</groupId><artifactId>jboss-logging</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>org.jboss</groupId><artifactId>jboss-transaction-spi</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><scope>test</scope>
      <!-- The tests use the machine's browser: nothing downloads one, traces it or makes proxies. -->
      <exclusions>
        <exclusion><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-manager</artifactId></exclusion>
        <exclusion><groupId>io.opentelemetry</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>net.bytebuddy</groupId><artifactId>byte-buddy</artifactId></exclusion>
      </exclusions>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- The formatter is javac's parser. ArchUnit holds all classes, and a heap that had to grow for them would be collected often. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <argLine>${massif.test.jit} -Xms1500m ${massif.test.pages} -XX:+UseCompactObjectHeaders @{argLine} --enable-native-access=ALL-UNNAMED --add-opens java.base/java.lang=ALL-UNNAMED -XX:+UnlockExperimentalVMOptions -XX:hashCode=3 -XX:SymbolTableSize=262144 -Xss8m --add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</argLine>
          <systemPropertyVariables>
            <tidy.fix>${tidy.fix}</tidy.fix>
            <massif.version>${project.version}</massif.version>
            <massif.localRepository>${settings.localRepository}</massif.localRepository>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>assemble</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <skip>${massif.assemble.skip}</skip>
              <includeScope>runtime</includeScope>
              <excludeArtifactIds>${massif.tools}</excludeArtifactIds>
              <outputDirectory>${massif.home}/lib</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>assemble-tools</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <skip>${massif.assemble.skip}</skip>
              <includeScope>runtime</includeScope>
              <includeArtifactIds>${massif.tools}</includeArtifactIds>
              <outputDirectory>${massif.home}/tools</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <!-- The benchmark scripts run the harness of the tests on this class path. -->
            <id>test-class-path</id>
            <phase>package</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <skip>${massif.assemble.skip}</skip>
              <outputFile>${project.basedir}/target/test-class-path</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Writes NOTICE and THIRD-PARTY-LICENSES for the jars on its class path, and fails if it does not know a licence. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>collect-licenses</id>
            <phase>package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <skip>${massif.assemble.skip}</skip>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-classpath</argument>
                <classpath/>
                <argument>io.massifdb.distribution.licenses.CollectLicenses</argument>
                <argument>${project.basedir}/..</argument>
                <argument>${massif.home}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- A jar that an earlier version needed would stay on the class path. -->
            <id>empty-lib</id>
            <phase>prepare-package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <skip>${massif.assemble.skip}</skip>
              <target>
                <delete file="${massif.home}/built"/>
                <delete dir="${massif.home}/lib"/>
                <delete dir="${massif.home}/tools"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>assemble-own</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <skip>${massif.assemble.skip}</skip>
              <target>
                <copy file="${project.build.directory}/${project.build.finalName}.jar" todir="${massif.home}/lib" overwrite="true"/>
                <copy file="${project.basedir}/../LICENSE" todir="${massif.home}" overwrite="true"/>
                <copy file="${project.basedir}/src/main/launcher/massif" todir="${massif.home}" overwrite="true"/>
                <chmod file="${massif.home}/massif" perm="755"/>
                <!-- The start-up cache; MASSIF_NO_CACHE=1 goes without. -->
                <exec executable="bash" osfamily="unix">
                  <arg file="${massif.home}/massif"/>
                  <arg value="train"/>
                  <arg value="--short"/>
                </exec>
                <!-- Tells the checkout's ./massif that nothing needs to be built. -->
                <touch file="${massif.home}/built"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <id>quick</id>
      <properties><massif.assemble.skip>false</massif.assemble.skip></properties>
    </profile>
    <profile>
      <!-- The archive; the parent's profile of this name makes the Maven repository. -->
      <id>release</id>
      <activation><property><name>massif.processes</name></property></activation>
      <properties><massif.assemble.skip>false</massif.assemble.skip></properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-assembly-plugin</artifactId>
            <version>3.8.0</version>
            <executions>
              <execution>
                <id>archive</id>
                <phase>package</phase>
                <goals><goal>single</goal></goals>
                <configuration>
                  <descriptors><descriptor>src/main/assembly/archive.xml</descriptor></descriptors>
                  <outputDirectory>${project.basedir}/target/package</outputDirectory>
                  <finalName>massif-${project.version}</finalName>
                  <appendAssemblyId>false</appendAssemblyId>
                  <attach>false</attach>
                  <tarLongFileMode>posix</tarLongFileMode>
                  <!-- The JVM knows an outdated start-up cache by the sizes and times of the jars. -->
                  <outputTimestamp>${maven.build.timestamp}</outputTimestamp>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- The tests named *IT start the launcher, so they run when the package is there. -->
      <id>processes</id>
      <activation><property><name>massif.processes</name></property></activation>
      <properties><massif.assemble.skip>false</massif.assemble.skip></properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>processes</id>
                <phase>integration-test</phase>
                <goals><goal>test</goal></goals>
                <configuration>
                  <forkCount>1</forkCount>
                  <includes><include>**/*IT.java</include></includes>
                  <failIfNoTests>${massif.processes.required}</failIfNoTests>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
