package io.massifdb.systemcatalog.listing;

import io.massifdb.expression.text.ResourceText;
import java.util.List;

/// Reads the text resources of this package from the class path.
public final class ResourceLines {
  private ResourceLines() {}

  /// The lines of a file without the empty ones and those that start with `#`.
  public static List<String> of(String file) {
    return ResourceText.lines(ResourceLines.class, file);
  }
}
