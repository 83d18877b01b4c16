package io.massifdb.jdbc.internal.topology;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Which node of which cluster a server says it is.
public record NodeName(String cluster, int id) {
  private static final Pattern FORM = Pattern.compile("([^/]+)/(\\d{1,9})");

  /// Returns null if the server did not identify itself.
  public static @Nullable NodeName parse(@Nullable String text) {
    Matcher parts = FORM.matcher(text == null ? "" : text);
    return parts.matches() ? new NodeName(parts.group(1), Integer.parseInt(parts.group(2))) : null;
  }

  /// Whether that is another node of the same cluster.
  public boolean isPeerOf(@Nullable NodeName other) {
    return other != null && other.cluster.equals(cluster) && other.id != id;
  }

  @Override
  public String toString() {
    return cluster + "/" + id;
  }
}
