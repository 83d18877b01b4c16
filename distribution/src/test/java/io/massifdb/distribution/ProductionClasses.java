package io.massifdb.distribution;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.Location;
import java.util.regex.Pattern;

/// All compiled main classes of the repository, read once. Generated messages are left out, because
/// no rule is about their code. They still show as the targets of dependencies.
final class ProductionClasses {
  private static final Pattern GENERATED_MESSAGE = Pattern.compile(".*/(proto|v1)/[^/]+\\.class");
  private static final JavaClasses ALL =
      new ClassFileImporter()
          .withImportOption(ProductionClasses::isMain)
          .importPackages("io.massifdb");

  private ProductionClasses() {}

  static JavaClasses all() {
    return ALL;
  }

  private static boolean isMain(Location location) {
    return !location.contains("/test-classes/") && !location.matches(GENERATED_MESSAGE);
  }
}
