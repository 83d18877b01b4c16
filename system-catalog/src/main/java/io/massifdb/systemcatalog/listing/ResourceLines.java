package io.massifdb.systemcatalog.listing;

import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.text.ResourceText;
import java.util.List;

/// Reads the text resources of this package from the class path.
public final class ResourceLines {
  private ResourceLines() {}

  /// The lines of a file without the empty ones and those that start with `#`.
  public static List<String> of(String file) {
    return ResourceText.lines(ResourceLines.class, file);
  }

  /// As [#of], for a file whose lines may have a [VersionMark].
  public static List<String> at(String file, PostgresVersion version) {
    return of(file).stream()
        .filter(line -> VersionMark.admits(line, version))
        .map(VersionMark::removed)
        .toList();
  }
}
