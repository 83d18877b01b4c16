package io.massifdb.distribution.licenses;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// A jar of another project, with the licence texts and the notices that it carries.
///
/// @param embedsOtherCode whether it has native libraries or shaded classes, whose licences its pom
///   need not declare
record Library(
    String file, Pom pom, List<String> licenses, List<String> notices, boolean embedsOtherCode) {
  private static final Pattern LICENSE = fileName("LICEN[CS]E|COPYING");
  private static final Pattern NOTICE = fileName("NOTICE");
  private static final Pattern NATIVE_OR_SHADED =
      Pattern.compile(".*(\\.(so|dll|dylib|jnilib|exe|jar)|/shaded/.*)");
  private static final String POMS = "META-INF/maven/";

  /// Returns nothing for a module of MassifDB.
  static Optional<Library> read(Path jar) throws IOException {
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      List<String> names =
          zip.stream().filter(it -> !it.isDirectory()).map(ZipEntry::getName).sorted().toList();
      if (names.stream().anyMatch(name -> name.startsWith(POMS + "io.massifdb/"))) {
        return Optional.empty();
      }
      Pom pom = Pom.of(jar);
      return Optional.of(
          new Library(
              jar.getFileName().toString(),
              pom,
              texts(zip, names, LICENSE),
              texts(zip, names, NOTICE),
              names.stream().anyMatch(name -> isOtherCode(name, pom))));
    }
  }

  private static boolean isOtherCode(String name, Pom pom) {
    return NATIVE_OR_SHADED.matcher(name).matches()
        || (name.startsWith(POMS) && !name.startsWith(POMS + pom.group() + "/"));
  }

  private static List<String> texts(ZipFile zip, List<String> names, Pattern kind)
      throws IOException {
    List<String> texts = new ArrayList<>();
    for (String name : names) {
      if (!name.endsWith(".class")
          && kind.matcher(name.substring(name.lastIndexOf('/') + 1)).matches()) {
        try (InputStream in = zip.getInputStream(zip.getEntry(name))) {
          texts.add(new String(in.readAllBytes(), UTF_8));
        }
      }
    }
    return texts;
  }

  private static Pattern fileName(String words) {
    return Pattern.compile("(?i)[\\w-]*(" + words + ")[\\w-]*(\\.txt|\\.md)?");
  }
}
