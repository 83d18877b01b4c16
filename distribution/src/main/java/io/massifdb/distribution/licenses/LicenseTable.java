package io.massifdb.distribution.licenses;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// The file `libraries.txt`, whose head describes its format. It decides the licences of a library.
final class LicenseTable {
  static final String APACHE = "Apache-2.0";

  private static final String DECLARES = "declares: ";
  private static final Pattern APACHE_NAME =
      Pattern.compile("(?i)(the )?apache( software)?( license)?,?[ -](version )?2(\\.0)?");

  private final Map<String, Section> sections = new HashMap<>();

  /// A library, or a work inside it. `copyright` is empty if the table has no section for it.
  record Component(String name, String license, String copyright) {
    boolean hasTextInJar() {
      return copyright.equals("see the jar");
    }
  }

  private record Section(List<String> declared, List<Component> components) {
    Section() {
      this(new ArrayList<>(), new ArrayList<>());
    }
  }

  /// The table does not say under which licences a library comes.
  static final class UnknownLicenseException extends Exception {
    UnknownLicenseException(Library library, String reason) {
      super(library.pom().coordinates() + " " + reason);
    }
  }

  LicenseTable(List<String> lines) {
    Section section = new Section();
    for (String line : lines) {
      if (line.isBlank() || line.startsWith("#")) {
        continue;
      }
      String[] fields = line.split(" \\| ");
      if (line.startsWith("[") && line.endsWith("]")) {
        section = new Section();
        sections.put(line.substring(1, line.length() - 1), section);
      } else if (line.startsWith(DECLARES)) {
        section.declared().addAll(List.of(line.substring(DECLARES.length()).split("; ")));
      } else if (fields.length == 3) {
        section.components().add(new Component(fields[0], fields[1], fields[2]));
      } else {
        throw new IllegalArgumentException("malformed line in libraries.txt: " + line);
      }
    }
  }

  List<Component> components(Library library) throws UnknownLicenseException {
    Pom pom = library.pom();
    Section section =
        sections.getOrDefault(pom.group() + ":" + pom.artifact(), sections.get(pom.group()));
    if (section == null || section.components().isEmpty()) {
      return List.of(plainApache(library));
    }
    if (!section.declared().containsAll(pom.licenses())) {
      throw new UnknownLicenseException(library, "now declares " + pom.licenses());
    }
    if (library.licenses().isEmpty()
        && section.components().stream().anyMatch(Component::hasTextInJar)) {
      throw new UnknownLicenseException(library, "has no licence text in its jar");
    }
    return section.components();
  }

  private static Component plainApache(Library library) throws UnknownLicenseException {
    List<String> declared = library.pom().licenses();
    if (declared.isEmpty()) {
      throw new UnknownLicenseException(library, "declares no licence");
    }
    if (!declared.stream().allMatch(APACHE_NAME.asMatchPredicate())) {
      throw new UnknownLicenseException(library, "declares " + declared);
    }
    if (library.embedsOtherCode()) {
      throw new UnknownLicenseException(library, "holds native or shaded code");
    }
    return new Component(library.pom().artifact(), APACHE, "");
  }
}
