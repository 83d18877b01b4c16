package io.massifdb.sqltests.changefeed;

import static io.massifdb.sqltests.changefeed.HistoryTable.BAND;

import io.massifdb.sqltests.changefeed.History.Kind;
import io.massifdb.sqltests.changefeed.History.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Generates a [History] from a seed, in SQL that PostgreSQL and MassifDB share.
///
/// A history consists of episodes, each in one transaction or in one for each statement. An episode
/// leaves every table under its name and in its partition tree, so later episodes are valid whether
/// it commits or not.
public final class HistoryGenerator {
  /// What a history changes. Each constant includes the earlier ones.
  public enum Scope {
    /// Rows, by DML, COPY, bulk loads, TRUNCATE, triggers and cascades.
    ROWS,
    /// The publications `p` and `q`, and replica identities.
    PUBLICATIONS,
    /// Tables, columns, keys and partitions, in steps of [Kind#SCHEMA].
    SCHEMA
  }

  /// PostgreSQL keeps what it knows of a table when only an ancestor or its schema changes, until a
  /// publication of that table changes. This statement does nothing else.
  private static final String DESCRIBE_AGAIN =
      "CREATE PUBLICATION passing FOR ALL TABLES; DROP PUBLICATION passing";

  private final Random random;
  private final Scope scope;
  private final boolean newerSql;
  private final HistoryWrites writes;

  /// A consumer cannot read two publications that give one table different columns.
  private final boolean listsColumns;

  /// The `publish_generated_columns` of all publications, for the same reason.
  private final String generatedColumns;

  private final List<HistoryTable> tables =
      List.of(
          new HistoryTable("keyed"),
          new HistoryTable("keyless"),
          new HistoryTable("coded"),
          new HistoryTable("s.other"),
          new HistoryTable("whole"),
          new HistoryTable("low", 0, 1),
          new HistoryTable("rest", 1, 2),
          new HistoryTable("middle", 1, 1),
          new HistoryTable("high", 2, 1),
          new HistoryTable("parent"),
          new HistoryTable("child"),
          new HistoryTable("trail"));

  private final List<Step> steps = new ArrayList<>();

  private HistoryGenerator(long seed, Scope scope, boolean newerSql) {
    // Neighbouring seeds of Random begin with similar numbers.
    this.random = new Random(seed * 0x9E3779B97F4A7C15L);
    this.scope = scope;
    this.newerSql = newerSql;
    this.writes = new HistoryWrites(random, newerSql);
    this.listsColumns = random.nextBoolean();
    this.generatedColumns = newerSql && random.nextBoolean() ? "stored" : "none";
  }

  /// @param newerSql whether the history may use the SQL of PostgreSQL 16 to 18
  public static History generate(long seed, Scope scope, int episodes, boolean newerSql) {
    return new HistoryGenerator(seed, scope, newerSql).history(episodes);
  }

  private History history(int episodes) {
    List<String> setup = new ArrayList<>(HistoryTable.TRIGGERS);
    tables.forEach(table -> setup.add(writes.insert(table).sql()));
    setup.add(creation("p", null));
    setup.add(creation("q", null));
    setup.add(
        "CREATE PUBLICATION everything FOR ALL TABLES WITH (publish_via_partition_root = %s)"
            .formatted(random.nextBoolean()));
    List<List<Step>> transactions = new ArrayList<>();
    for (int i = 0; i < episodes; i++) {
      if (random.nextInt(4) == 0) {
        episode(pick(tables));
        steps.forEach(step -> transactions.add(List.of(step)));
      } else {
        block();
        transactions.add(List.copyOf(steps));
      }
      steps.clear();
    }
    return new History(
        HistoryTable.SCHEMA,
        setup,
        List.of("p", "everything", listsColumns ? "q" : "p,q"),
        transactions);
  }

  /// Stays mostly with one table, since faults need several things to happen to the same one.
  private void block() {
    HistoryTable focus = pick(tables);
    add(Kind.CONTROL, "BEGIN");
    for (int left = 1 + random.nextInt(4); left > 0; left--) {
      boolean savepoint = random.nextInt(8) == 0;
      if (savepoint) {
        add(Kind.CONTROL, "SAVEPOINT a");
      }
      episode(random.nextInt(4) == 0 ? pick(tables) : focus);
      if (savepoint) {
        add(Kind.CONTROL, random.nextInt(3) == 0 ? "RELEASE a" : "ROLLBACK TO a");
      }
    }
    add(Kind.CONTROL, random.nextInt(15) == 0 ? "ROLLBACK" : "COMMIT");
  }

  private void episode(HistoryTable table) {
    int choices =
        switch (scope) {
          case ROWS -> 4;
          case PUBLICATIONS -> 8;
          case SCHEMA -> 16;
        };
    switch (random.nextInt(choices)) {
      case 0, 1, 2 -> steps.add(writes.any(table));
      case 3 -> reload(table);
      case 4, 5 -> changePublication(table);
      case 6 -> publishBriefly(table);
      case 7 -> changeIdentity(table);
      case 8, 9 -> changeColumns(table.isPartition() ? table("whole") : table);
      case 10 -> move(table);
      case 11 -> replace(or(table, it -> it.is("keyed", "keyless", "s.other")));
      case 12 -> detach(or(table, HistoryTable::isPartition));
      case 13 -> replacePartition(or(table, it -> it.bands == 1));
      case 14 -> renameParts(table.isPartition() ? table("whole") : table);
      default -> changeKey(or(table, it -> it.is("keyed", "coded", "s.other")));
    }
    write(table);
  }

  private void write(HistoryTable table) {
    for (int left = random.nextInt(3); left > 0; left--) {
      steps.add(writes.any(table));
    }
  }

  private void reload(HistoryTable table) {
    String names =
        switch (random.nextInt(6)) {
          case 0 -> table.name + ", " + pick(tables).name;
          case 1 -> table.isPartition() ? "low, middle, high" : table.name;
          default -> table.name;
        };
    add(
        Kind.ORDERED_ROWS,
        "TRUNCATE "
            + names
            + (random.nextInt(6) == 0 ? " RESTART IDENTITY" : "")
            + (names.contains("parent") || random.nextInt(6) == 0 ? " CASCADE" : ""));
    maybeChangePublication(table);
    steps.add(writes.load(table));
  }

  private void maybeChangePublication(HistoryTable table) {
    if (scope != Scope.ROWS && random.nextBoolean()) {
      changePublication(table);
    }
  }

  private void changePublication(HistoryTable table) {
    String publication = pick(List.of("p", "p", "q"));
    add(
        Kind.PUBLICATION,
        switch (random.nextInt(6)) {
          case 0, 1 ->
              "ALTER PUBLICATION %s SET (%s)".formatted(publication, options(random.nextBoolean()));
          case 2, 3 -> "DROP PUBLICATION " + publication + "; " + creation(publication, table);
          default -> "ALTER PUBLICATION %s SET %s".formatted(publication, members(table, false));
        });
  }

  /// Publishes the table for a part of the episode only.
  private void publishBriefly(HistoryTable table) {
    add(Kind.PUBLICATION, "ALTER PUBLICATION p SET TABLE " + or(table, it -> it != table).name);
    write(table);
    boolean all = random.nextInt(3) == 0;
    add(
        Kind.PUBLICATION,
        all
            ? "DROP PUBLICATION p; CREATE PUBLICATION p FOR ALL TABLES"
                + (newerSql ? " WITH (publish_generated_columns = " + generatedColumns + ")" : "")
            : "ALTER PUBLICATION p ADD TABLE " + member(table, listsColumns, false));
    steps.add(writes.any(table));
    add(
        Kind.PUBLICATION,
        all
            ? "DROP PUBLICATION p; " + creation("p", null)
            : "ALTER PUBLICATION p DROP TABLE " + table.name);
  }

  private String creation(String publication, @Nullable HistoryTable likely) {
    boolean viaRoot = random.nextBoolean();
    return "CREATE PUBLICATION %s FOR %s WITH (%s)"
        .formatted(publication, members(likely, viaRoot), options(viaRoot));
  }

  /// @param likely a table that is listed more often than the others
  private String members(@Nullable HistoryTable likely, boolean viaRoot) {
    boolean schema = random.nextInt(3) == 0;
    List<String> members = new ArrayList<>();
    for (HistoryTable table : tables) {
      if (random.nextInt(10) < (table == likely ? 7 : 4)) {
        members.add(member(table, listsColumns && !schema, viaRoot));
      }
    }
    Collections.shuffle(members, random);
    return "TABLE "
        + (members.isEmpty() ? "trail" : String.join(", ", members))
        + (schema ? ", TABLES IN SCHEMA s" : "");
  }

  /// PostgreSQL cannot change the type of a column that a filter or a column list names, so they
  /// leave out `n`, and `s.other` has neither.
  private String member(HistoryTable table, boolean mayListColumns, boolean viaRoot) {
    if (table.is("s.other") || (table.isPartitioned() && !viaRoot)) {
      return table.name;
    }
    return table.name
        + (mayListColumns && !table.isKeyless() && random.nextInt(4) == 0 ? " (id, v)" : "")
        + pick(List.of("", "", "", " WHERE (id % 2 = 0)", " WHERE (id > 1500000)"));
  }

  private String options(boolean viaRoot) {
    List<String> actions = new ArrayList<>(List.of("insert", "update", "delete", "truncate"));
    if (random.nextInt(3) == 0) {
      actions.removeIf(_ -> random.nextInt(3) == 0);
    }
    return "publish = '%s', publish_via_partition_root = %s"
            .formatted(String.join(", ", actions), viaRoot)
        + (newerSql ? ", publish_generated_columns = " + generatedColumns : "");
  }

  /// A root and its partitions change together: where their identities do not fit, MassifDB sends
  /// more than PostgreSQL, so that a subscriber still finds the rows.
  private void changeIdentityOfTree(HistoryTable root) {
    for (String identity : List.of("FULL", "DEFAULT")) {
      add(
          Kind.PUBLICATION,
          tables.stream()
              .filter(it -> it == root || (it.isPartition() && it.firstBand >= root.firstBand))
              .map(it -> "ALTER TABLE " + it.name + " REPLICA IDENTITY " + identity)
              .collect(Collectors.joining("; ")));
      write(root);
    }
  }

  private void changeIdentity(HistoryTable table) {
    if (table.isPartitioned()) {
      changeIdentityOfTree(table);
      return;
    }
    String usual = table.is("coded") ? "USING INDEX code" : table.isKeyless() ? "FULL" : "DEFAULT";
    String alter = "ALTER TABLE " + table.name + " REPLICA IDENTITY ";
    if (random.nextInt(3) == 0) {
      add(Kind.PUBLICATION, alter + "NOTHING");
      steps.add(writes.insert(table));
    } else {
      add(Kind.PUBLICATION, alter + "FULL");
      write(table);
    }
    if (table.isKeyless() || random.nextInt(4) > 0) {
      add(Kind.PUBLICATION, alter + usual);
    }
  }

  private void changeColumns(HistoryTable table) {
    String type = pick(List.of("int", "bigint", "numeric(12, 2)"));
    String add = "DROP COLUMN IF EXISTS extra; ALTER TABLE " + table.name + " ADD extra ";
    if (newerSql && random.nextInt(3) == 0) {
      changeGeneratedColumn(table, add);
      return;
    }
    alter(
        table,
        switch (random.nextInt(8)) {
          case 0 -> add + "int DEFAULT 7";
          case 1 -> add + "int DEFAULT floor(random())::int + 3";
          case 2 -> add + "int GENERATED ALWAYS AS (length(v)) STORED";
          case 3 -> "DROP COLUMN IF EXISTS extra";
          case 4 -> "ALTER n TYPE " + type;
          case 5 -> table.is("s.other") ? "ALTER id TYPE bigint" : "ALTER n TYPE " + type;
          default -> "ALTER n TYPE %s USING n * 3 %% 11".formatted(type);
        });
  }

  /// A virtual column is never sent. A stored one is sent with the values of its new expression.
  private void changeGeneratedColumn(HistoryTable table, String add) {
    boolean stored = random.nextBoolean();
    alter(table, add + "int GENERATED ALWAYS AS (length(v))" + (stored ? " STORED" : ""));
    write(table);
    if (stored) {
      alter(table, "ALTER extra SET EXPRESSION AS (length(v) + 1_000)");
      write(table);
    }
    if (random.nextBoolean()) {
      alter(table, "DROP extra");
    }
  }

  /// Renames the table or moves it to another schema, and back.
  private void move(HistoryTable table) {
    if (table.is("parent", "child", "trail")) {
      return; // other statements and the triggers name them
    }
    String schema = table.is("s.other") ? "s" : "public";
    String bare = table.home.replace("s.", "");
    boolean renames = random.nextBoolean();
    String elsewhere = schema.equals("s") ? "public" : "s";
    String after = table.isPartitioned() ? "; " + DESCRIBE_AGAIN : "";
    alter(table, (renames ? "RENAME TO moved" : "SET SCHEMA " + elsewhere) + after);
    table.name = renames ? schema + ".moved" : elsewhere + "." + bare;
    steps.add(writes.any(table));
    write(table);
    alter(table, (renames ? "RENAME TO " + bare : "SET SCHEMA " + schema) + after);
    table.name = table.home;
  }

  /// Renames a column of the table, or its schema, and back.
  private void renameParts(HistoryTable table) {
    if (table.is("s.other") && random.nextBoolean()) {
      add(Kind.SCHEMA, "ALTER SCHEMA s RENAME TO z; " + DESCRIBE_AGAIN);
      table.name = "z.other";
      steps.add(writes.any(table));
      table.name = table.home;
      add(Kind.SCHEMA, "ALTER SCHEMA z RENAME TO s; " + DESCRIBE_AGAIN);
    } else {
      alter(table, "RENAME v TO w");
      steps.add(writes.merge(table));
      alter(table, "RENAME w TO v");
    }
  }

  /// A migration that fills a new table and swaps it in, or one that drops its table again.
  private void replace(HistoryTable table) {
    String bare = table.home.replace("s.", "");
    table.name = table.is("s.other") ? "s.fresh" : "fresh";
    String source =
        random.nextBoolean()
            ? "SELECT id, n, v FROM " + table.home + " ORDER BY id"
            : writes.query(table);
    add(Kind.SCHEMA, "CREATE TABLE %s AS %s".formatted(table.name, source));
    alter(table, table.isKeyless() ? "REPLICA IDENTITY FULL" : "ADD PRIMARY KEY (id)");
    if (random.nextBoolean()) {
      add(Kind.PUBLICATION, "ALTER PUBLICATION p ADD TABLE " + table.name);
    }
    write(table);
    if (random.nextInt(3) == 0) {
      add(Kind.SCHEMA, "DROP TABLE " + table.name);
    } else {
      add(Kind.SCHEMA, "DROP TABLE " + table.home);
      alter(table, "RENAME TO " + bare);
      if (!table.isKeyless()) {
        alter("%s RENAME CONSTRAINT fresh_pkey TO %s_pkey".formatted(table.home, bare));
      }
    }
    table.name = table.home;
    maybeChangePublication(table);
  }

  private void detach(HistoryTable partition) {
    alter(parent(partition) + " DETACH PARTITION " + partition.name);
    write(partition);
    attach(partition);
  }

  private void replacePartition(HistoryTable partition) {
    write(partition);
    add(Kind.SCHEMA, "DROP TABLE " + partition.name);
    boolean attached = random.nextInt(3) == 0;
    add(
        Kind.SCHEMA,
        "CREATE TABLE %s %s"
            .formatted(
                partition.name,
                attached
                    ? "PARTITION OF " + parent(partition) + bound(partition)
                    : "(LIKE whole INCLUDING GENERATED)"));
    steps.add(writes.load(partition));
    if (!attached) {
      attach(partition);
    }
  }

  private void attach(HistoryTable partition) {
    alter(parent(partition) + " ATTACH PARTITION " + partition.name + bound(partition));
  }

  private static String parent(HistoryTable partition) {
    return partition.is("low", "rest") ? "whole" : "rest";
  }

  private static String bound(HistoryTable partition) {
    return " FOR VALUES FROM (%d) TO (%d)"
        .formatted(partition.firstBand * BAND, (partition.firstBand + partition.bands) * BAND);
  }

  /// MassifDB stores rows under the primary key, so each of these changes moves them.
  private void changeKey(HistoryTable table) {
    String drop = "DROP CONSTRAINT " + table.home.replace("s.", "") + "_pkey";
    String add = "ADD PRIMARY KEY (id)";
    alter(table, table.is("coded") ? add : drop);
    steps.add(writes.insert(table));
    alter(table, table.is("coded") ? drop : add);
  }

  private void alter(HistoryTable table, String action) {
    alter(table.name + " " + action);
  }

  private void alter(String rest) {
    add(Kind.SCHEMA, "ALTER TABLE " + rest);
  }

  private void add(Kind kind, String sql) {
    steps.add(new Step(kind, sql));
  }

  private HistoryTable table(String home) {
    return tables.stream().filter(it -> it.is(home)).findFirst().orElseThrow();
  }

  /// Returns the table if it fits, and else one that does.
  private HistoryTable or(HistoryTable table, Predicate<HistoryTable> fits) {
    return fits.test(table) ? table : pick(tables.stream().filter(fits).toList());
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
