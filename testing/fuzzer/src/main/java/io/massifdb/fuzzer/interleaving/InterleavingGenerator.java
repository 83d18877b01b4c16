package io.massifdb.fuzzer.interleaving;

import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.interleaving.Interleaving.Step;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Draws one interleaving. A case has one theme and few keys, so that its connections meet.
///
/// A statement names one row, orders its rows, or runs under an exclusive table lock. Otherwise the
/// rows that it holds while it waits would depend on how a server stores them.
final class InterleavingGenerator {
  private enum Theme {
    ROWS,
    MIGRATIONS,
    REFERENCES,
    NEW_KEYS,
    PARTITIONS,
    VIEWS,
    TABLE_LOCKS,
    ADVISORY_LOCKS,
    /// Temporal keys, which need PostgreSQL 18.
    PERIODS
  }

  private static final Pattern PLACEHOLDER = Pattern.compile("\\$[tknv]");

  private final Choices choices;
  private final boolean newerSql;
  private final Theme theme;
  private final String isolation;
  private int lastValue = 10;

  /// @param newerSql whether the case may use the SQL of PostgreSQL 16 to 18
  InterleavingGenerator(Choices choices, boolean newerSql) {
    this.choices = choices;
    this.newerSql = newerSql;
    this.theme =
        choices.of(
            Stream.of(Theme.values()).filter(it -> newerSql || it != Theme.PERIODS).toList());
    this.isolation =
        choices.percent(theme == Theme.NEW_KEYS ? 55 : 85)
            ? Interleaving.READ_COMMITTED
            : choices.any("repeatable read", "serializable", "serializable");
  }

  Interleaving draw() {
    List<Deque<Step>> programs = new ArrayList<>();
    int connections = choices.between(2, Interleaving.CONNECTIONS_MAX);
    for (int connection = 0; connection < connections; connection++) {
      Deque<Step> program = new ArrayDeque<>();
      do {
        for (String sql : transaction(choices.percent(connection == 0 ? 80 : 10))) {
          program.add(new Step(connection, sql));
        }
      } while (choices.percent(20));
      programs.add(program);
    }
    List<Step> steps = new ArrayList<>();
    // Without a head start, the others would mostly be done before a migration is half way.
    Deque<Step> first = programs.getFirst();
    for (int ahead = choices.percent(50) ? choices.below(first.size()) : 0; ahead > 0; ahead--) {
      steps.add(first.removeFirst());
    }
    while (!programs.isEmpty()) {
      Deque<Step> program = choices.of(programs);
      // Late commits make more transactions overlap.
      if (!program.getFirst().sql().equals("COMMIT") || choices.percent(40)) {
        steps.add(program.removeFirst());
        programs.removeIf(Deque::isEmpty);
      }
    }
    return new Interleaving(isolation, steps);
  }

  private List<String> transaction(boolean migrates) {
    List<String> body = new ArrayList<>();
    for (int left = migrates ? choices.any(0, 0, 1) : choices.between(1, 3); left > 0; left--) {
      body.add(statement());
    }
    if (migrates) {
      body.addAll(choices.between(0, body.size()), migration());
    }
    if (!isolation.equals(Interleaving.READ_COMMITTED) && choices.percent(30)) {
      body.add(choices.between(0, body.size()), InterleavingInvariants.INCREMENT);
    }
    if (body.size() == 1 && !body.getFirst().startsWith("LOCK") && choices.percent(50)) {
      return body;
    }
    if (choices.percent(20)) {
      body.add(migrates ? 0 : choices.below(body.size()), "SAVEPOINT s");
      body.add(choices.percent(75) ? "ROLLBACK TO s" : "RELEASE s");
      body.add(statement());
    }
    body.addFirst("BEGIN");
    body.add(choices.percent(85) ? "COMMIT" : "ROLLBACK");
    return body;
  }

  private String table() {
    return switch (theme) {
      case ROWS -> "parent";
      case MIGRATIONS, TABLE_LOCKS, ADVISORY_LOCKS -> "item";
      case REFERENCES -> choices.any("parent", "child");
      case NEW_KEYS -> choices.any("parent", "loose");
      case PARTITIONS -> choices.any("part", "part", "part", "part_a", "part_b");
      case VIEWS -> choices.any("item", "item_view");
      case PERIODS -> choices.any("term", "booking");
    };
  }

  private String statement() {
    if (choices.percent(8)) {
      return choices.percent(60) ? tableLock() : advisoryLock();
    }
    if (theme != Theme.PERIODS && choices.percent(50)) {
      return choices.percent(65) ? write() : read();
    }
    return switch (theme) {
      case ROWS ->
          choices.percent(50)
              ? read()
              : fill(
                  "parent",
                  "INSERT INTO $t VALUES ($n, $v, $n) ON CONFLICT DO NOTHING",
                  "INSERT INTO $t VALUES ($v, $v, $n) ON CONFLICT (u) DO UPDATE SET v = $t.v + $v",
                  "UPDATE $t SET u = $n WHERE id = $k",
                  "UPDATE $t SET v = v + $v WHERE u = $k",
                  "UPDATE $t SET v = $t.v + item.v FROM item WHERE item.id = $t.u AND $t.id = $k",
                  "DELETE FROM $t WHERE id = $k AND v IN (SELECT v FROM item)",
                  "SELECT $t.v, item.v FROM $t JOIN item ON item.id = $t.u WHERE $t.id = $k FOR"
                      + " UPDATE OF $t",
                  "MERGE INTO $t USING (VALUES ($k)) s (id) ON $t.id = s.id WHEN MATCHED AND v < 10"
                      + " THEN UPDATE SET v = v + $v WHEN NOT MATCHED THEN INSERT VALUES (s.id,"
                      + " $v)",
                  "UPDATE item SET v = $v WHERE id = $k");
      case REFERENCES, NEW_KEYS ->
          fill(
              theme == Theme.REFERENCES ? "child" : "loose",
              "INSERT INTO $t VALUES ($v, $v, $k)",
              "UPDATE $t SET p = $k WHERE id = $k",
              "DELETE FROM parent WHERE id = $k",
              "DELETE FROM parent WHERE id = 1",
              "UPDATE parent SET id = $n WHERE id = $k");
      case MIGRATIONS, PARTITIONS, VIEWS -> write();
      case TABLE_LOCKS -> tableLock();
      case ADVISORY_LOCKS -> advisoryLock();
      case PERIODS ->
          fill(
              "term",
              "INSERT INTO term VALUES ($v, $v, '[1,2)', int4range($n, 6))",
              "INSERT INTO term VALUES ($v, $v, '[1,2)', int4range($n, 6)) ON CONFLICT DO NOTHING",
              "INSERT INTO booking VALUES ($v, $v, '[1,2)', int4range($k, $n))",
              "INSERT INTO booking VALUES ($v, $v, '[1,2)', '[2,3)')",
              "UPDATE booking SET during = '[2,3)' WHERE id = 1",
              "UPDATE term SET during = int4range($n, 5) WHERE id = $k",
              "UPDATE term SET v = $v WHERE id = $k",
              "DELETE FROM term WHERE id = $k",
              "DELETE FROM booking WHERE id = 1");
    };
  }

  private String write() {
    if (newerSql && choices.percent(30)) {
      return newerWrite();
    }
    return fill(
        table(),
        "INSERT INTO $t (id, v) VALUES ($n, $v)",
        "INSERT INTO $t (id, v) VALUES ($n, $v)",
        "INSERT INTO $t (id, v) VALUES ($k, $v), ($n, $v) ON CONFLICT DO NOTHING",
        "INSERT INTO $t (id, v) VALUES ($k, $v) ON CONFLICT (id) DO UPDATE SET v = $t.v + $v",
        "UPDATE $t SET v = v + $v WHERE id = $k RETURNING v",
        "UPDATE $t SET v = $v WHERE id = $k AND v < 10",
        "UPDATE $t SET id = $n WHERE id = $k",
        "DELETE FROM $t WHERE id = $k");
  }

  private String newerWrite() {
    String table = table();
    // A view has no system columns, and a ctid may repeat in another partition.
    if (!table.equals("item_view") && !table.equals("part") && choices.percent(50)) {
      return fill(
          table,
          "UPDATE $t SET v = $v WHERE ctid IN (SELECT ctid FROM $t WHERE id = $k)",
          "DELETE FROM $t WHERE ctid = ANY (ARRAY(SELECT ctid FROM $t WHERE id = $k))",
          "UPDATE $t SET v = $v WHERE id = 1 AND xmin = (SELECT xmin FROM $t WHERE id = 1)");
    }
    return fill(
        table,
        "UPDATE $t SET v = v + $v WHERE id = $k RETURNING old.v, new.v",
        "DELETE FROM $t WHERE id = $k RETURNING old.v, new.v",
        "INSERT INTO $t (id, v) VALUES ($k, $v) ON CONFLICT (id) DO UPDATE SET v = $t.v + $v"
            + " RETURNING old.v, new.v",
        "MERGE INTO $t USING (VALUES ($k)) s (id) ON $t.id = s.id WHEN MATCHED THEN UPDATE SET v ="
            + " v + $v RETURNING merge_action(), old.v, new.v",
        "MERGE INTO $t USING (VALUES ($n)) s (id) ON $t.id = s.id WHEN NOT MATCHED BY SOURCE AND"
            + " $t.id = $k AND v < 10 THEN UPDATE SET v = v + $v RETURNING old.v");
  }

  private String read() {
    String query =
        fill(
            table(),
            "SELECT id, v FROM $t WHERE id = $k",
            "SELECT id, v FROM $t ORDER BY id",
            "SELECT id, v FROM $t ORDER BY id LIMIT 1");
    return choices.percent(30)
        ? query
        : query
            + " FOR "
            + choices.any("UPDATE", "NO KEY UPDATE", "SHARE", "KEY SHARE")
            + choices.any("", "", "", " NOWAIT", " SKIP LOCKED");
  }

  private String tableLock() {
    String mode =
        choices.any(
            "ACCESS SHARE",
            "ROW SHARE",
            "ROW EXCLUSIVE",
            "SHARE UPDATE EXCLUSIVE",
            "SHARE",
            "SHARE ROW EXCLUSIVE",
            "EXCLUSIVE",
            "ACCESS EXCLUSIVE");
    return "LOCK TABLE %s IN %s MODE%s"
        .formatted(table(), mode, choices.percent(15) ? " NOWAIT" : "");
  }

  private String advisoryLock() {
    String function =
        choices.any(
            "advisory_lock",
            "advisory_xact_lock",
            "advisory_xact_lock",
            "try_advisory_lock",
            "try_advisory_xact_lock",
            "advisory_unlock");
    return "SELECT pg_%s%s(%d)"
        .formatted(function, choices.any("", "", "_shared"), choices.any(1, 1, 1, 2));
  }

  private List<String> migration() {
    String key = "ALTER TABLE loose ADD CONSTRAINT fk FOREIGN KEY (p) REFERENCES parent";
    String script =
        switch (theme) {
          case ROWS -> write();
          case PERIODS -> choices.percent(75) ? statement() : alteration(table());
          case ADVISORY_LOCKS -> advisoryLock();
          case TABLE_LOCKS -> choices.percent(50) ? tableLock() : alteration("item");
          case MIGRATIONS ->
              choices.percent(40)
                  ? alteration("item")
                  : choices.any(
                      "ALTER TABLE item ADD w bigint; UPDATE item SET w = v; ALTER TABLE item DROP"
                          + " v; ALTER TABLE item RENAME w TO v",
                      "ALTER TABLE item RENAME TO former; CREATE TABLE item (id int PRIMARY KEY, v"
                          + " int); INSERT INTO item SELECT id, v FROM former; DROP TABLE former");
          case REFERENCES ->
              choices.percent(50)
                  ? statement()
                  : choices.any(
                      alteration(table()),
                      "ALTER TABLE child DROP CONSTRAINT child_p_fkey",
                      "ALTER TABLE child RENAME TO former; CREATE TABLE child (id int PRIMARY KEY,"
                          + " v int, p int); INSERT INTO child SELECT id, v, p FROM former",
                      "TRUNCATE parent CASCADE",
                      "DROP TABLE child");
          case NEW_KEYS ->
              key
                  + choices.any(
                      "",
                      "",
                      " ON DELETE SET NULL",
                      " DEFERRABLE INITIALLY DEFERRED",
                      newerSql && choices.percent(50)
                          ? " NOT ENFORCED; COMMIT; BEGIN; ALTER TABLE loose ALTER CONSTRAINT fk"
                              + " ENFORCED"
                          : " NOT VALID; COMMIT; BEGIN; ALTER TABLE loose VALIDATE CONSTRAINT fk");
          case PARTITIONS ->
              choices.any(
                  alteration("part"),
                  "ALTER TABLE part ATTACH PARTITION part_c FOR VALUES IN (4)",
                  "ALTER TABLE part DETACH PARTITION part_a",
                  "CREATE TABLE part_d PARTITION OF part FOR VALUES IN (4)",
                  "DROP TABLE part_b",
                  "CREATE UNIQUE INDEX ON part_a (v)",
                  "ALTER TABLE part_a ADD CHECK (v < 13)",
                  "TRUNCATE part_a");
          case VIEWS ->
              choices.any(
                  alteration("item"),
                  "CREATE OR REPLACE VIEW item_view AS SELECT id, v FROM item WHERE id > 1",
                  "DROP VIEW item_view; CREATE VIEW item_view AS SELECT id, v FROM item WHERE v <"
                      + " 10");
        };
    return List.of(script.split("; ", -1));
  }

  private String alteration(String table) {
    if (newerSql && choices.percent(30)) {
      return fill(
          table,
          "ALTER TABLE $t ADD next int GENERATED ALWAYS AS (v + 1) CHECK (next < 14)",
          "ALTER TABLE $t ADD twice int GENERATED ALWAYS AS (v) STORED; COMMIT; BEGIN; ALTER TABLE"
              + " $t ALTER twice SET EXPRESSION AS (v * 2)",
          "ALTER TABLE $t ADD CONSTRAINT known NOT NULL v NOT VALID; COMMIT; BEGIN; ALTER TABLE $t"
              + " VALIDATE CONSTRAINT known",
          "ALTER TABLE $t ADD CHECK (v < 10) NOT ENFORCED");
    }
    return fill(
        table,
        "ALTER TABLE $t ADD extra int DEFAULT $v",
        "ALTER TABLE $t ALTER v TYPE bigint USING v * 2",
        "ALTER TABLE $t ALTER v SET NOT NULL",
        "ALTER TABLE $t ADD CHECK (v < 10)",
        "CREATE INDEX ON $t (v)",
        "CREATE UNIQUE INDEX ON $t (id, (v + 1))",
        "CREATE INDEX by_v ON $t (v); COMMIT; BEGIN; DROP INDEX by_v",
        "TRUNCATE $t");
  }

  /// Draws a template. `$k` is a key that mostly exists, `$n` one that is new at the start, and
  /// `$v` a value that no other statement writes.
  private String fill(String table, String... templates) {
    return PLACEHOLDER
        .matcher(choices.any(templates))
        .replaceAll(found ->
            switch (found.group()) {
              case "$k" -> choices.any("1", "1", "1", "2", "2", "3");
              case "$n" -> choices.any("3", "3", "4");
              case "$v" -> Integer.toString(++lastValue);
              default -> table;
            });
  }
}
