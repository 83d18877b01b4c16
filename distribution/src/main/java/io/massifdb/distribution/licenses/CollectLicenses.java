package io.massifdb.distribution.licenses;

import io.massifdb.distribution.licenses.LicenseTable.Component;
import io.massifdb.distribution.licenses.LicenseTable.UnknownLicenseException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Writes `NOTICE` and `THIRD-PARTY-LICENSES` of an installation.
public final class CollectLicenses {
  private static final String DATA = "distribution/src/main/licenses";
  private static final String INTRODUCTION =
      """
      The folders lib and tools hold these libraries of other projects, unchanged.
      Maven Central has the sources of each under the coordinates given here.
      The full texts of the licences follow the list. NOTICE has the libraries' notices.
      """;

  private final Path checkout;
  private final StringBuilder list = new StringBuilder(INTRODUCTION);
  private final SharedTexts licenses = new SharedTexts();
  private final SharedTexts notices = new SharedTexts();

  private CollectLicenses(Path checkout) {
    this.checkout = checkout;
  }

  /// Takes the top folder of the checkout and the installation. The jars are those of the class
  /// path. Ends with status 1 if the licence of one is not known.
  public static void main(String[] arguments) throws IOException {
    List<Path> jars =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(Path::of)
            .filter(Files::isRegularFile)
            .toList();
    List<String> problems = write(Path.of(arguments[0]), jars, Path.of(arguments[1]));
    for (String problem : problems) {
      System.err.println("massif: " + problem + "; describe it in " + DATA + "/libraries.txt");
    }
    System.exit(problems.isEmpty() ? 0 : 1);
  }

  /// Returns a line for each jar whose licence is not known. It writes nothing in that case.
  static List<String> write(Path checkout, List<Path> jars, Path installation) throws IOException {
    LicenseTable table =
        new LicenseTable(Files.readAllLines(checkout.resolve(DATA, "libraries.txt")));
    CollectLicenses collected = new CollectLicenses(checkout);
    List<String> problems = new ArrayList<>();
    for (Library library : libraries(jars)) {
      try {
        collected.add(library, table.components(library));
      } catch (UnknownLicenseException e) {
        problems.add(String.valueOf(e.getMessage()));
      }
    }
    if (problems.isEmpty()) {
      collected.writeTo(installation);
    }
    return problems;
  }

  private static List<Library> libraries(List<Path> jars) throws IOException {
    List<Library> libraries = new ArrayList<>();
    for (Path jar : jars) {
      Library.read(jar).ifPresent(libraries::add);
    }
    libraries.sort(Comparator.comparing(Library::file, String.CASE_INSENSITIVE_ORDER));
    return libraries;
  }

  private void add(Library library, List<Component> components) throws IOException {
    list.append("\n%s (%s)\n".formatted(library.file(), library.pom().coordinates()));
    for (Component component : components) {
      list.append("  %s: %s\n".formatted(component.name(), component.license()));
      if (!component.hasTextInJar()) {
        if (!component.copyright().isEmpty()) {
          list.append("    ").append(component.copyright()).append('\n');
        }
        licenses.add("The licence " + component.license(), standardText(component.license()));
      }
    }
    library.licenses().forEach(text -> licenses.add("From " + library.file(), text));
    library.notices().forEach(text -> notices.add("From " + library.file(), text));
  }

  private String standardText(String license) throws IOException {
    return Files.readString(
        license.equals(LicenseTable.APACHE)
            ? checkout.resolve("LICENSE")
            : checkout.resolve(DATA, "texts", license + ".txt"));
  }

  private void writeTo(Path installation) throws IOException {
    Files.createDirectories(installation);
    Files.writeString(installation.resolve("THIRD-PARTY-LICENSES"), list + licenses.print());
    Files.writeString(
        installation.resolve("NOTICE"),
        Files.readString(checkout.resolve("NOTICE"))
            + "\nThe bundled libraries, which THIRD-PARTY-LICENSES lists, have these notices.\n"
            + notices.print());
  }
}
