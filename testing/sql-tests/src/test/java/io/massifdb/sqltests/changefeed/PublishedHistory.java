package io.massifdb.sqltests.changefeed;

import static io.massifdb.sqltests.TestCluster.run;

import io.massifdb.sqltests.changefeed.History.Kind;
import io.massifdb.sqltests.changefeed.History.Step;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What a server answers and publishes for a [History], in a form that two servers must share. That
/// form leaves out only:
///
/// - oids, times and positions;
/// - how often a table is described, since each change shows the description in force instead;
/// - the order of the tables of a truncation;
/// - the order of the changes of one statement of [Kind#UNORDERED_ROWS].
///
/// @param parts the answers, and the messages for each list of publications
record PublishedHistory(Map<String, List<String>> parts) {
  static final String ANSWERS = "answers";

  private static final String DATABASE = "published_history";

  /// Rows of the table `mark` show in the stream where an unordered statement begins and ends.
  private static final Pattern MARK = Pattern.compile("I \\{public\\.mark .*} N\\[(\\w+)]");

  /// Plays the history in a new database of the server on this port of the loopback address.
  ///
  /// @param grouped whether MassifDB puts the partitioned tables into tenant groups
  static PublishedHistory play(History history, int port, boolean grouped) throws SQLException {
    try (Connection admin = connect(port, "massif")) {
      run(admin, "CREATE DATABASE " + DATABASE);
      try (Connection session = connect(port, DATABASE)) {
        if (grouped) {
          run(session, "SET default_tenant_group = 'bands'");
        }
        return play(history, session);
      } finally {
        run(admin, "DROP DATABASE " + DATABASE + " WITH (FORCE)");
      }
    }
  }

  private static PublishedHistory play(History history, Connection session) throws SQLException {
    run(
        session,
        String.join("; ", history.schema()),
        "CREATE TABLE mark (what text); CREATE PUBLICATION marks FOR TABLE mark");
    Map<String, List<String>> parts = new LinkedHashMap<>();
    List<String> answers = new ArrayList<>();
    parts.put(ANSWERS, answers);
    run(session, String.join("; ", history.setup()));
    run(session, "SELECT pg_create_logical_replication_slot('" + DATABASE + "', 'pgoutput')");
    try {
      for (List<Step> transaction : history.transactions()) {
        transaction.forEach(step -> answers.add(step.sql() + " -> " + play(step, session)));
      }
      for (String publications : history.subscriptions()) {
        parts.put("messages of " + publications, messages(session, publications));
      }
    } finally {
      run(session, "SELECT pg_drop_replication_slot('" + DATABASE + "')");
    }
    return new PublishedHistory(parts);
  }

  private static String play(Step step, Connection session) {
    if (step.kind() != Kind.UNORDERED_ROWS) {
      return step.play(session);
    }
    mark("unordered", session);
    String state = step.play(session);
    mark("ordered", session);
    return state;
  }

  /// This fails only in a failed transaction, whose marks are rolled back in pairs.
  private static void mark(String what, Connection session) {
    var _ = new Step(Kind.CONTROL, "INSERT INTO mark VALUES ('" + what + "')").play(session);
  }

  private static List<String> messages(Connection session, String publications) {
    List<String> sent;
    try {
      sent = new PgOutputText(true).peek(session, DATABASE, publications + ",marks");
    } catch (SQLException e) {
      return List.of("error " + e.getSQLState());
    }
    List<String> messages = new ArrayList<>();
    boolean unordered = false;
    int changesFrom = 0;
    for (String message : sent) {
      Matcher mark = MARK.matcher(message);
      if (mark.matches() || message.equals("B") || message.equals("C")) {
        if (unordered) {
          messages.subList(changesFrom, messages.size()).sort(null);
        }
        unordered = mark.matches() ? mark.group(1).equals("unordered") : unordered;
        messages.add(mark.matches() ? "mark " + mark.group(1) : message);
        changesFrom = messages.size();
      } else if (message.startsWith("T")) {
        String[] words = message.split(" (?=\\{)", -1);
        Arrays.sort(words, 1, words.length);
        messages.add(String.join(" ", words));
      } else if (!message.startsWith("R")) {
        messages.add(message);
      }
    }
    return Collections.unmodifiableList(messages);
  }

  static Connection connect(int port, String database) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:%d/%s?preferQueryMode=simple".formatted(port, database),
        "massif",
        "");
  }
}
