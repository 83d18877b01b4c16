package io.massifdb.distribution.licenses;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The project's table of licences, applied to made-up jars in a made-up Maven repository.
class CollectLicensesTest {
  private static final Path CHECKOUT = Path.of("..");
  private static final String APACHE = declares("The Apache Software License, Version 2.0");

  @TempDir private Path repository;
  @TempDir private Path installation;

  @Test
  void collectsTextsFromTheJarsAndTheTable() throws IOException {
    Files.writeString(file("org.example", "top", "pom"), pom("org.example", APACHE));
    String parent =
        "<parent><groupId>org.example</groupId><artifactId>top</artifactId>"
            + "<version>1</version></parent>";
    assertThat(
            collect(
                jar("org.example", "child", parent, "META-INF/NOTICE.txt"),
                jar("org.example", "twin", APACHE, "META-INF/NOTICE.txt"),
                jar("org.slf4j", "api", declares("MIT"), "deep/LICENSE", "License.class"),
                jar("org.rocksdb", "rocks", declares("Apache License 2.0"), "librocks.so"),
                jar("io.massifdb", "ours", "", "META-INF/maven/io.massifdb/ours/pom.xml")))
        .isEmpty();
    assertThat(installation.resolve("THIRD-PARTY-LICENSES"))
        .content(UTF_8)
        .contains("child-1.jar (org.example:child:1)\n  child: Apache-2.0", "text of deep/LICENSE")
        .contains("Snappy: BSD-3-Clause\n    Copyright", "Neither the name of the copyright holder")
        .containsOnlyOnce("END OF TERMS AND CONDITIONS")
        .doesNotContain("ours-1.jar", "License.class");
    assertThat(installation.resolve("NOTICE"))
        .content(UTF_8)
        .startsWith("MassifDB")
        .contains("From child-1.jar\nFrom twin-1.jar\n")
        .containsOnlyOnce("text of META-INF/NOTICE.txt");
  }

  @Test
  void refusesEveryJarWhoseLicenseIsNotKnown() throws IOException {
    assertThat(
            collect(
                jar("org.example", "a", "", "LICENSE"),
                jar("org.example", "b", declares("AGPL-3.0"), "LICENSE"),
                jar("org.example", "c", APACHE, "native/libc.so"),
                jar("org.example", "d", APACHE, "org/example/shaded/Other.class"),
                jar("org.example", "e", APACHE, "META-INF/maven/org.other/other/pom.xml"),
                jar("org.slf4j", "f", declares("SSPL"), "LICENSE"),
                jar("org.slf4j", "g", declares("MIT"), "G.class")))
        .containsExactly(
            "org.example:a:1 declares no licence",
            "org.example:b:1 declares [AGPL-3.0]",
            "org.example:c:1 holds native or shaded code",
            "org.example:d:1 holds native or shaded code",
            "org.example:e:1 holds native or shaded code",
            "org.slf4j:f:1 now declares [SSPL]",
            "org.slf4j:g:1 has no licence text in its jar");
    assertThat(installation).isEmptyDirectory();
  }

  private List<String> collect(Path... jars) throws IOException {
    return CollectLicenses.write(CHECKOUT, List.of(jars), installation);
  }

  private Path jar(String group, String artifact, String inPom, String... entries)
      throws IOException {
    Files.writeString(file(group, artifact, "pom"), pom(group, inPom));
    Path jar = file(group, artifact, "jar");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      for (String entry : entries) {
        zip.putNextEntry(new ZipEntry(entry));
        zip.write(("text of " + entry).getBytes(UTF_8));
      }
    }
    return jar;
  }

  private Path file(String group, String artifact, String extension) throws IOException {
    Path folder = repository.resolve(group.replace('.', '/'), artifact, "1");
    return Files.createDirectories(folder).resolve(artifact + "-1." + extension);
  }

  private static String pom(String group, String rest) {
    return "<project><groupId>" + group + "</groupId>" + rest + "</project>";
  }

  private static String declares(String license) {
    return "<licenses><license><name>" + license + "</name></license></licenses>";
  }
}
