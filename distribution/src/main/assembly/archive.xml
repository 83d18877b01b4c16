<?xml version="1.0" encoding="UTF-8"?>
<!-- No start-up cache: it fits only the JVM that made it. Modes are set so that the builder's umask does not count. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>archive</id>
  <formats><format>tar.gz</format></formats>
  <files>
    <file><source>${project.basedir}/../massif</source><fileMode>0755</fileMode><lineEnding>unix</lineEnding></file>
    <file><source>${project.basedir}/../LICENSE</source><fileMode>0644</fileMode></file>
    <file><source>${project.basedir}/../README.md</source><fileMode>0644</fileMode></file>
    <file><source>${project.basedir}/../CHANGELOG.md</source><fileMode>0644</fileMode></file>
  </files>
  <fileSets>
    <!-- Entries for the folders themselves, or tar would make them with the umask of who unpacks. -->
    <fileSet>
      <directory>${project.basedir}</directory>
      <outputDirectory>.</outputDirectory>
      <excludes><exclude>*/**</exclude></excludes>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>${project.basedir}</directory>
      <outputDirectory>lib</outputDirectory>
      <excludes><exclude>*/**</exclude></excludes>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>${project.basedir}/../docs</directory>
      <outputDirectory>docs</outputDirectory>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>${project.basedir}/../monitoring</directory>
      <outputDirectory>monitoring</outputDirectory>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
  </fileSets>
  <dependencySets>
    <dependencySet>
      <outputDirectory>lib</outputDirectory>
      <scope>runtime</scope>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </dependencySet>
  </dependencySets>
</assembly>
