package io.massifdb.sqlfrontend.fingerprint;

import org.jspecify.annotations.Nullable;

/// A statement as statistics show it: with `$1`, `$2` ... for all its constants, and without
/// comments. Unlike a [Fingerprint] it exists for any text, and need not be valid SQL.
///
/// @param id the same for texts that differ only in constants, parameters, blanks, comments and the
///   case of words, on every node; never 0
/// @param text at most [#CHARACTERS_MAX] long
/// @param fullText null unless `text` is shortened, and for more than about [#FULL_CHARACTERS_MAX]
public record NormalizedText(long id, String text, @Nullable String fullText) {
  public static final int CHARACTERS_MAX = 2048;
  public static final int FULL_CHARACTERS_MAX = 32 << 10;

  public static NormalizedText of(String sql) {
    return new Normalizer(sql).run();
  }
}
