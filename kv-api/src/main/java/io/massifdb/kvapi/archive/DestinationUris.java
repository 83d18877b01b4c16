package io.massifdb.kvapi.archive;

import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/// Redacts the secrets in a destination's URI for display.
public final class DestinationUris {
  private static final String REDACTED = "redacted";
  private static final Set<String> PUBLIC =
      Set.of("AUTH", "AWS_ENDPOINT", "AWS_REGION", "AWS_USE_PATH_STYLE");
  private static final Set<String> SECRET =
      Set.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN");

  /// Matches only values that cannot hide a password or another parameter.
  private static final Pattern PLAIN_VALUE =
      Pattern.compile("(?i)(https?(://|%3A%2F%2F))?[\\w.\\[\\]:-]*(%3A\\d+)?/?");

  /// Where parameters begin, also if the user forgot or mistyped the question mark.
  private static final Pattern PARAMETERS = Pattern.compile("(?i)[?&#;]|AWS_\\w+=");

  private DestinationUris() {}

  /// Keeps the scheme, the bucket, the path and the parameters that are known to be public. It
  /// accepts any text, and errs towards hiding too much of a malformed URI.
  public static String redact(String uri) {
    var start = PARAMETERS.matcher(uri);
    if (!start.find()) {
      return withoutUser(uri);
    }
    String place = uri.substring(0, start.start());
    if (uri.charAt(start.start()) != '?' || hidesUser(place, uri)) {
      return (hidesUser(place, uri) ? scheme(uri) : withoutUser(place) + "?") + REDACTED;
    }
    StringJoiner shown = new StringJoiner("&", withoutUser(place) + "?", "");
    for (String parameter : uri.substring(start.end()).split("&", -1)) {
      shown.add(redactParameter(parameter));
    }
    return shown.toString();
  }

  private static String redactParameter(String parameter) {
    int equals = parameter.indexOf('=');
    String name = equals < 0 ? "" : parameter.substring(0, equals);
    if (PUBLIC.contains(name) && PLAIN_VALUE.matcher(parameter.substring(equals + 1)).matches()) {
      return parameter;
    }
    return PUBLIC.contains(name) || SECRET.contains(name) ? name + "=" + REDACTED : REDACTED;
  }

  /// A password before the host may itself hold the character that begins the parameters.
  private static boolean hidesUser(String place, String uri) {
    return !isPath(uri)
        && place.indexOf(':', scheme(place).length()) >= 0
        && uri.indexOf('@', place.length()) >= 0;
  }

  private static String withoutUser(String place) {
    int at = place.lastIndexOf('@');
    return at < 0 || isPath(place) ? place : scheme(place) + REDACTED + place.substring(at);
  }

  private static boolean isPath(String uri) {
    return uri.startsWith("/") || uri.startsWith("file:///");
  }

  private static String scheme(String uri) {
    return uri.matches("(?s)[A-Za-z0-9-]{1,20}://.*")
        ? uri.substring(0, uri.indexOf("://") + 3)
        : "";
  }
}
