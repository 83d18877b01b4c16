<?xml version="1.0" encoding="UTF-8"?>
<!-- No start-up cache: it fits only the JVM that made it. Modes are set so that the builder's umask does not count. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>archive</id>
  <formats><format>tar.gz</format></formats>
  <files>
    <file><source>${massif.home}/massif</source><fileMode>0755</fileMode><lineEnding>unix</lineEnding></file>
    <file><source>${project.basedir}/../deploy/kubernetes/create-secrets.sh</source><outputDirectory>deploy/kubernetes</outputDirectory><fileMode>0755</fileMode></file>
  </files>
  <fileSets>
    <!-- An entry for the top folder itself, or tar would make it with the umask of who unpacks. -->
    <fileSet>
      <directory>${project.basedir}</directory>
      <outputDirectory>.</outputDirectory>
      <excludes><exclude>*/**</exclude></excludes>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>${massif.home}</directory>
      <outputDirectory>.</outputDirectory>
      <includes>
        <include>LICENSE</include>
        <include>NOTICE</include>
        <include>THIRD-PARTY-LICENSES</include>
        <include>lib/**</include>
        <include>tools/**</include>
      </includes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <!-- The manual and all that it links to. DocumentsTest reads these patterns. -->
    <fileSet>
      <directory>${project.basedir}/..</directory>
      <outputDirectory>.</outputDirectory>
      <includes>
        <include>*.md</include>
        <include>deploy/haproxy.cfg</include>
        <include>deploy/massif.service</include>
        <include>deploy/kubernetes/**</include>
        <include>deploy/monitoring/**</include>
        <include>docs/**</include>
        <include>examples/**</include>
      </includes>
      <excludes>
        <exclude>**/target/**</exclude>
        <exclude>deploy/kubernetes/create-secrets.sh</exclude>
      </excludes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
  </fileSets>
</assembly>
