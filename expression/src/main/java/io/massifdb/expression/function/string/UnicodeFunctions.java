package io.massifdb.expression.function.string;

import static io.massifdb.expression.function.Arguments.text;

import com.ibm.icu.lang.UCharacter;
import com.ibm.icu.util.VersionInfo;
import io.massifdb.expression.function.FunctionRegistry;
import java.util.List;

/// The functions that say which characters this release knows.
public final class UnicodeFunctions {
  private UnicodeFunctions() {}

  public static void register(FunctionRegistry registry) {
    for (String name : List.of("unicode_version", "icu_unicode_version")) {
      registry.strict(name + "() text", (_, _) -> version()).newerThan15();
    }
    registry
        .strict(
            "unicode_assigned(text) bool",
            (a, _) -> text(a, 0).codePoints().allMatch(UCharacter::isDefined))
        .newerThan15();
  }

  private static String version() {
    VersionInfo version = UCharacter.getUnicodeVersion();
    return version.getMajor() + "." + version.getMinor();
  }
}
