package io.massifdb.expression.regex;

/// The characters with which all texts begin that match a pattern of LIKE.
///
/// @param isWhole the pattern has no wildcard
/// @param isValid false if the pattern ends in its escape character, for which LIKE raises an error
public record LikePrefix(String text, boolean isWhole, boolean isValid) {
  public static LikePrefix of(String pattern) {
    StringBuilder prefix = new StringBuilder();
    boolean whole = true;
    for (int i = 0; i < pattern.length(); i++) {
      char next = pattern.charAt(i);
      whole &= next != '%' && next != '_';
      if (next == '\\' && ++i == pattern.length()) {
        return new LikePrefix(prefix.toString(), whole, false);
      }
      if (whole) {
        prefix.append(pattern.charAt(i));
      }
    }
    return new LikePrefix(prefix.toString(), whole, true);
  }
}
