package io.massifdb.sqlengine.state.activity;

import io.massifdb.sqlfrontend.lexer.Abridgement;
import org.jspecify.annotations.Nullable;

/// Shortens a session's statements for `pg_stat_activity`. It remembers a few results, because an
/// application repeats its long queries. Confined to the session's thread.
final class ShortTexts {
  /// Matches PostgreSQL's default of `track_activity_query_size`.
  private static final int CHARACTERS_MAX = 1024;

  private static final int REMEMBERED_CHARACTERS_MAX = 16 << 10;

  /// A text's length chooses its place, since a hash would have to read all of it.
  private final @Nullable Shortened[] remembered = new @Nullable Shortened[13];

  private record Shortened(String sql, String text) {}

  String of(String sql) {
    if (sql.length() <= CHARACTERS_MAX || sql.length() > REMEMBERED_CHARACTERS_MAX) {
      return Abridgement.of(sql, CHARACTERS_MAX);
    }
    int place = sql.length() % remembered.length;
    Shortened known = remembered[place];
    if (known == null || !known.sql.equals(sql)) {
      known = new Shortened(sql, Abridgement.of(sql, CHARACTERS_MAX));
      remembered[place] = known;
    }
    return known.text;
  }
}
