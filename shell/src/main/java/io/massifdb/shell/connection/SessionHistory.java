package io.massifdb.shell.connection;

import io.massifdb.shell.input.SqlToken;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Tracks the user's changes to the session: the settings, which a new session gets again, and the
/// state that cannot be restored.
final class SessionHistory {
  private static final int SETTINGS_MAX = 1000;
  private static final String SOME_SETTINGS = "some settings";
  private static final Pattern SESSION_FUNCTION =
      Pattern.compile("set_config|advisory_lock|pg_temp", Pattern.CASE_INSENSITIVE);
  private static final Pattern PLAIN_SET_CONFIG =
      Pattern.compile(
          "(?i)\\s*select\\s+(?:pg_catalog\\.)?set_config\\s*\\(\\s*'[^']*'\\s*,\\s*'[^']*'\\s*,\\s*false\\s*\\)\\s*;?");

  private final Set<String> settings = new LinkedHashSet<>();
  private final List<String> uncommitted = new ArrayList<>();
  private final Set<String> unrestorable = new TreeSet<>();

  /// Notes a text, of which the statements with these answers have succeeded.
  void ran(String sql, List<Answer> answers, boolean failed, boolean idleNow) {
    boolean alone = answers.size() == 1 && !failed;
    for (Answer answer : answers) {
      switch (answer.tag()) {
        case "SET", "RESET" -> setting(sql, alone);
        case "PREPARE" -> unrestorable.add("prepared statements");
        case "DEALLOCATE ALL" -> unrestorable.remove("prepared statements");
        case "LISTEN" -> unrestorable.add("LISTEN registrations");
        case "DISCARD ALL" -> {
          settings.clear();
          unrestorable.clear();
        }
        case "COMMIT" -> commit();
        case "ROLLBACK" -> {
          if (!idleNow && !uncommitted.isEmpty()) {
            unrestorable.add(SOME_SETTINGS); // Back to a savepoint, past some of them.
          }
          uncommitted.clear();
        }
        default -> objects(sql, answer.tag(), alone);
      }
    }
    if (idleNow && !failed) {
      commit();
    } else if (idleNow) {
      uncommitted.clear();
    }
  }

  private void setting(String sql, boolean alone) {
    for (List<String> words : SqlToken.statements(sql)) {
      boolean sets = words.getFirst().equals("SET") || words.getFirst().equals("RESET");
      if (sets && words.size() > 1 && !words.get(1).matches("LOCAL|TRANSACTION.*|CONSTRAINTS")) {
        if (alone && settings.size() + uncommitted.size() < SETTINGS_MAX) {
          uncommitted.add(sql);
        } else {
          unrestorable.add(SOME_SETTINGS);
        }
      }
    }
  }

  private void objects(String sql, String tag, boolean alone) {
    if (!tag.startsWith("CREATE") && !tag.startsWith("SELECT") && !tag.startsWith("DECLARE")) {
      return;
    }
    if (alone && SESSION_FUNCTION.matcher(sql).find() && PLAIN_SET_CONFIG.matcher(sql).matches()) {
      uncommitted.add(sql);
      return;
    }
    for (List<String> words : SqlToken.statements(sql)) {
      for (int i = 1; i < words.size(); i++) {
        String word = words.get(i);
        if (word.equals("PG_TEMP")
            || (word.startsWith("TEMP")
                && word.matches("TEMP(ORARY)?")
                && words.get(i - 1).matches("CREATE|INTO|LOCAL|GLOBAL|REPLACE"))) {
          unrestorable.add("temporary objects");
        } else if (word.equals("HOLD") && words.get(i - 1).equals("WITH")) {
          unrestorable.add("cursors");
        } else if (word.startsWith("PG_") && word.contains("ADVISORY_LOCK")) {
          unrestorable.add("advisory locks");
        } else if (word.equals("SET_CONFIG")) {
          unrestorable.add(SOME_SETTINGS);
        }
      }
    }
  }

  void commit() {
    for (String statement : uncommitted) {
      settings.remove(statement);
      settings.add(statement);
    }
    uncommitted.clear();
  }

  void rollBack() {
    uncommitted.clear();
  }

  List<String> settings() {
    return List.copyOf(settings);
  }

  /// Gives a new session the settings, and returns what it lacks.
  List<String> restore(Link link) throws SQLException {
    List<String> lost = new ArrayList<>(unrestorable);
    for (String statement : settings()) {
      try {
        link.run(statement);
      } catch (SQLException e) {
        if (link.isLostBy(e)) {
          throw e;
        }
        settings.remove(statement);
        lost.add(statement);
      }
    }
    unrestorable.clear();
    return lost;
  }
}
