package io.massifdb.systemcatalog.listing;

import io.massifdb.expression.PostgresVersion;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The mark `@since18` or `@until15` at the end of a word or a line of a listing, which limits it
/// to some versions of PostgreSQL. Both include the version that they name.
final class VersionMark {
  private static final Pattern MARK = Pattern.compile("\\s*@(since|until)(\\d+)$");

  private VersionMark() {}

  static boolean admits(String text, PostgresVersion version) {
    if (text.indexOf('@') < 0) {
      return true;
    }
    Matcher mark = MARK.matcher(text);
    if (!mark.find()) {
      throw new AssertionError("a listing has an unknown mark: " + text);
    }
    PostgresVersion named = PostgresVersion.parse(mark.group(2));
    return mark.group(1).equals("since") ? version.isAtLeast(named) : named.isAtLeast(version);
  }

  static String removed(String text) {
    return text.indexOf('@') < 0 ? text : MARK.matcher(text).replaceFirst("");
  }
}
