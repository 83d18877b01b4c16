package io.massifdb.fuzzer.cross;

import static io.massifdb.fuzzer.cross.CrossDraft.NEXT;

import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.cases.Tree;
import io.massifdb.fuzzer.cross.CrossDraft.Feature;
import java.util.ArrayList;
import java.util.List;

/// Generates tables with their partitions, constraints and indexes.
final class CrossTables {
  /// Each entry has a type and then literals, which the type rounds, pads or interprets.
  private static final List<List<String>> TYPES =
      List.of(
          List.of("interval day", "'7'", "'14'", "'2 days 03:00'"),
          List.of("interval hour to minute", "'1:30'", "'90'", "'1:02:03'"),
          List.of("timestamp(0)", "'2024-02-29 23:59:59.6'", "'2024-01-01'", "'infinity'"),
          List.of("numeric(4,1)", "1.25", "'2.35'", "7"),
          List.of("char(4)", "'a'", "'ab  '", "'abcd  '"),
          List.of("jsonb", "'{\"a\": 1}'", "'[1, 2]'", "'null'"),
          List.of("int[]", "'{1,2}'", "'{}'", "ARRAY[3, NULL]"),
          List.of("bit(3)", "'101'", "B'010'", "'000'"),
          List.of("mood", "'low'", "'fair'", "'high'"));

  private static final List<String> INTERVALS =
      List.of("interval", "'infinity'", "'-infinity'", "'1 day'");

  private final CrossDraft draft;
  private final Choices choices;
  private final CrossRoutines routines;

  /// The type of `x` is the same in all tables, since they may exchange their names.
  private final List<String> type;

  /// @param givenType an entry like those of [#TYPES]; empty to have one chosen
  CrossTables(CrossDraft draft, CrossRoutines routines, List<String> givenType) {
    this.draft = draft;
    this.choices = draft.choices;
    this.routines = routines;
    List<String> chosen = draft.usesNewerSql(15) ? INTERVALS : choices.of(TYPES);
    this.type = givenType.isEmpty() ? chosen : givenType;
  }

  CrossTable create() {
    CrossTable table = new CrossTable("t" + (draft.tables.size() + 1), draft.role());
    String partitioning = draft.uses(Feature.PARTITIONS, 65) ? partitioning(table) : "";
    List<Tree> elements = columns(table);
    if (choices.percent(85)) {
      String key = choices.percent(20) ? "id, k" : table.uniqueKey("id");
      boolean deferrable = draft.uses(Feature.DEFERRABLE, 15);
      table.key = deferrable ? "" : key;
      elements.add(Tree.word("PRIMARY KEY (" + key + ")" + (deferrable ? deferrable() : "")));
    }
    if (!table.isPartitioned() && draft.uses(Feature.FOREIGN_KEYS, 25)) {
      table.uniqueCode = true;
      elements.add(Tree.word("UNIQUE (code)"));
    }
    if (choices.percent(65)) {
      elements.add(constraint(table));
    }
    draft.add(
        "CREATE TABLE " + table.name + " (",
        Tree.list(", ", elements),
        ")" + partitioning,
        Tree.option(NEXT, "ALTER TABLE " + table.name + " OWNER TO " + table.owner),
        Tree.option(NEXT, "GRANT ALL ON " + table.name + " TO " + everybody()));
    draft.tables.add(table);
    // Within CREATE TABLE, PostgreSQL would leave out a key that repeats another.
    if (choices.percent(35)) {
      draft.add("ALTER TABLE " + table.name + " ADD ", constraint(table));
    }
    while (table.freeBounds.size() > 1) {
      draft.add(partition(table));
    }
    return table;
  }

  static String everybody() {
    return String.join(", ", CrossDraft.ROLES);
  }

  private List<Tree> columns(CrossTable table) {

    table.literals = type.subList(1, type.size());
    if (type.getFirst().equals("mood")) {
      draft.once("mood", "CREATE TYPE mood AS ENUM ('low', 'fair', 'high')");
    }
    List<Tree> columns = new ArrayList<>();
    columns.add(Tree.word("id " + choices.any("int", "int", "bigint")));
    columns.add(
        Tree.node(
            "",
            "k int",
            draft.maybe(40, draft.usesNewerSql(40) ? " CONSTRAINT k_known" : "", " NOT NULL"),
            draft.maybe(40, " DEFAULT 1")));
    columns.add(Tree.word("u int"));
    columns.add(Tree.word("pos int"));
    columns.add(
        Tree.node(
            "",
            "s " + textType(),
            draft.maybe(30, " DEFAULT ", choices.any("'b'", "'digest(a)'"))));
    columns.add(Tree.word("span int4range"));
    columns.add(Tree.node("", "flag boolean", draft.maybe(50, " DEFAULT true")));
    columns.add(Tree.node("", "n " + numberType(), draft.maybe(60, " DEFAULT 5")));
    columns.add(
        Tree.node(
            "",
            "ref " + choices.any("int", "bigint", "smallint"),
            draft.uses(Feature.FOREIGN_KEYS, 35)
                ? Tree.option(" DEFAULT ", routines.keyOfCaller())
                : ""));
    columns.add(Tree.word("refk int"));
    columns.add(
        Tree.node(
            "",
            "code " + choices.any("char(3)", "varchar(3)", "text"),
            draft.maybe(draft.has(Feature.COLLATIONS) ? 30 : 0, " COLLATE \"C\"")));
    columns.add(Tree.word("x " + type.getFirst()));
    columns.add(
        Tree.word(
            "who text DEFAULT " + (choices.percent(30) ? routines.caller() : "CURRENT_USER")));
    String number = draft.uses(Feature.NUMBERING, 60) ? numbered() : "bigint";
    table.identity = number.endsWith("IDENTITY");
    columns.add(Tree.word("num " + number));
    if (draft.uses(Feature.GENERATED_COLUMNS, 75)) {
      columns.add(Tree.word("g " + generated()));
    }
    return columns;
  }

  private String numbered() {
    return switch (choices.below(4)) {
      case 0 -> "bigint GENERATED BY DEFAULT AS IDENTITY";
      case 1 ->
          "bigint DEFAULT " + routines.ticket() + ", label text DEFAULT 'T' || currval('counter')";
      default -> "bigint DEFAULT " + routines.ticket();
    };
  }

  String textType() {
    if (draft.uses(Feature.EXTENSIONS, 15)) {
      return extension("citext");
    }
    String type = choices.any("text", "text", "varchar(12)");
    if (!draft.uses(Feature.COLLATIONS, 80)) {
      return type;
    }
    return type
        + " COLLATE "
        + (choices.percent(70)
            ? collation()
            : draft.once(
                "folded",
                "CREATE COLLATION folded (provider = icu, locale = 'und-u-ks-level2',"
                    + " deterministic = false)"));
  }

  private String collation() {
    if (draft.usesNewerSql(25)) {
      return choices.any("pg_c_utf8", "pg_unicode_fast", "unicode");
    }
    return choices.any("\"en-x-icu\"", "\"sv-x-icu\"", "\"C\"");
  }

  String extension(String name) {
    return draft.once(name, "CREATE EXTENSION " + name);
  }

  String numberType() {
    return choices.percent(20)
        ? draft.once("amount", "CREATE DOMAIN amount AS int CHECK (VALUE < 60)")
        : choices.any("int", "bigint", "numeric(8,2)");
  }

  String generated() {
    if (draft.usesNewerSql(50)) {
      // A virtual column cannot call a user's function, nor read a citext, which `s` may be.
      return choices.any(
              "text GENERATED ALWAYS AS (upper(%s))"
                  .formatted(draft.has(Feature.EXTENSIONS) ? "code" : "s"),
              "bigint GENERATED ALWAYS AS (id + k)",
              "numeric GENERATED ALWAYS AS (coalesce(u, 0) * 1.5)",
              "boolean GENERATED ALWAYS AS (code IS JSON)")
          + choices.any("", " VIRTUAL", " VIRTUAL", " STORED");
    }
    String form = "%s GENERATED ALWAYS AS (%s) STORED";
    return switch (choices.below(5)) {
      case 0, 1 -> form.formatted("numeric", routines.scaled() + "(n)");
      case 2 -> form.formatted("text", routines.tidy("s"));
      case 3 -> form.formatted("text", choices.any("upper(s)", "'hmac(' || code || ')'"));
      default -> form.formatted("bigint", choices.any("id + k", "upper(span)", "ref * 2"));
    };
  }

  private String partitioning(CrossTable table) {
    String method = choices.any("RANGE", "LIST", "HASH");
    String column = method.equals("LIST") ? "k" : choices.any("id", "k");
    table.partitionKey.add(column);
    table.freeBounds.addAll(
        switch (method) {
          case "RANGE" ->
              List.of(
                  "FOR VALUES FROM (MINVALUE) TO (3)",
                  choices.any("DEFAULT", "FOR VALUES FROM (3) TO (12)"),
                  column.equals("k")
                      ? "FOR VALUES FROM (5) TO (MAXVALUE)"
                      : "FOR VALUES FROM (12) TO (MAXVALUE)");
          case "LIST" ->
              List.of(
                  "FOR VALUES IN (0, 1, NULL)",
                  choices.any("DEFAULT", "FOR VALUES IN (2, 3, 4)"),
                  "FOR VALUES IN (5)");
          default ->
              List.of(
                  "FOR VALUES WITH (MODULUS 2, REMAINDER 0)",
                  "FOR VALUES WITH (MODULUS 4, REMAINDER 1)",
                  "FOR VALUES WITH (MODULUS 8, REMAINDER 3)",
                  "FOR VALUES WITH (MODULUS 8, REMAINDER 7)");
        });
    table.hasDefaultPartition = table.freeBounds.contains("DEFAULT");
    return " PARTITION BY " + method + " (" + column + ")";
  }

  /// Creates or attaches a partition for the next free bound.
  Tree partition(CrossTable table) {
    String bound = table.freeBounds.removeFirst();
    String name = draft.newName(table.name + "_p");
    table.partitions.add(new CrossTable.Partition(name, bound));
    List<String> statements = new ArrayList<>();
    String create = "CREATE TABLE " + name + " PARTITION OF " + table.name + " " + bound;
    // PostgreSQL keeps outdated bounds for the partitions of a default partition.
    int form = choices.between(bound.equals("DEFAULT") ? 1 : 0, 5);
    // When it attaches a list with NULL, it overlooks the default partition's rows of that list.
    boolean attachable = !bound.contains("NULL") || !table.hasDefaultPartition || table.lastId == 0;
    switch (attachable ? form : 3) {
      case 0 -> {
        statements.add(create + " PARTITION BY RANGE (" + table.partitionKey.getFirst() + ")");
        statements.add("CREATE TABLE " + name + "_all PARTITION OF " + name + " DEFAULT");
        statements.add("GRANT TRUNCATE ON " + name + "_all TO PUBLIC");
        statements.add("ALTER TABLE " + name + "_all OWNER TO " + table.owner);
      }
      case 1, 2 -> {
        // The dropped column gives the others different numbers than they have in the parent.
        // PostgreSQL leaves generated columns of such a partition NULL in transition tables,
        // and may overlook its rows in a default partition.
        boolean gap =
            !table.hasDefaultPartition
                && !(draft.has(Feature.GENERATED_COLUMNS) && draft.has(Feature.TRIGGERS));
        statements.add(
            "CREATE TABLE %s (%sLIKE %s INCLUDING CONSTRAINTS INCLUDING GENERATED)"
                .formatted(name, gap ? "gap int, " : "", table.name));
        if (gap) {
          statements.add("ALTER TABLE " + name + " DROP gap");
        }
        statements.add("ALTER TABLE " + table.name + " ATTACH PARTITION " + name + " " + bound);
      }
      default -> statements.add(create);
    }
    // For TRUNCATE CASCADE, only PostgreSQL asks for the privilege on a referring table's
    // partitions.
    statements.add("GRANT " + choices.any("TRUNCATE", "ALL") + " ON " + name + " TO PUBLIC");
    return Tree.node(
        "",
        String.join(NEXT, statements),
        Tree.option(NEXT, "ALTER TABLE " + name + " OWNER TO " + table.owner));
  }

  /// Each part of a unique or exclusion key, and each predicate, reads one column. Only deferrable
  /// keys have `pos`, and none has `n`. [CrossStatements] relies on this.
  Tree constraint(CrossTable table) {
    String name = draft.newName(choices.any("c", "rule"));
    table.constraints.add(name);
    Tree rule;
    if (draft.usesNewerSql(30)) {
      rule = newerConstraint(table);
    } else if (!table.isPartitioned() && draft.uses(Feature.EXCLUSION, 55)) {
      rule = exclusion();
    } else if (draft.uses(Feature.DEFERRABLE, 35)) {
      rule = Tree.word("UNIQUE (" + table.uniqueKey("pos") + ")" + deferrable());
    } else if (choices.percent(50)) {
      rule =
          Tree.node(
              "",
              "UNIQUE",
              draft.maybe(20, " NULLS NOT DISTINCT"),
              " (" + table.uniqueKey(choices.any("u", "u", "s")) + ")",
              draft.maybe(20, " INCLUDE (n)"),
              timing());
    } else {
      rule = Tree.word(check());
    }
    return Tree.node("", "CONSTRAINT " + name + " ", rule);
  }

  private Tree newerConstraint(CrossTable table) {
    if (!draft.has(Feature.EXCLUSION) || choices.percent(30)) {
      return Tree.word(choices.percent(50) ? check() + " NOT ENFORCED" : "NOT NULL id");
    }
    extension("btree_gist");
    String key = table.uniqueKey("k");
    if (choices.percent(35)) {
      // A partitioned table may have this since PostgreSQL 17.
      return Tree.node(
          "",
          "EXCLUDE USING gist (" + key.replace(",", " WITH =,") + " WITH =, span WITH &&)",
          timing());
    }
    table.temporal |= key.equals("k");
    return Tree.word("UNIQUE (" + key + ", span WITHOUT OVERLAPS)");
  }

  String check() {
    return "CHECK ("
        + (choices.percent(25)
            ? routines.tidy("s") + " <> 'B'"
            : choices.any("n < 40", "u <> id", "flag OR n > 1", "s <> 'crypt(a)'"))
        + ")";
  }

  Tree exclusion() {
    return Tree.node(
        "",
        "EXCLUDE USING ",
        choices.any(
            "gist (span WITH &&)",
            "gist (span WITH &&)",
            "gist (int4range(k, k, '[]') WITH =, span WITH &&)",
            "btree (u WITH =)"),
        draft.maybe(55, choices.any(" WHERE (flag)", " WHERE (k > 1)")),
        timing());
  }

  /// A table gets one foreign key, to an earlier table, so no two actions meet in a row.
  Tree foreignKey(CrossTable table, CrossTable parent) {
    String name = draft.newName("link");
    table.constraints.add(name);
    if (parent.temporal && choices.percent(50)) {
      return Tree.node(
          "",
          "ALTER TABLE %s ADD CONSTRAINT %s FOREIGN KEY (refk, PERIOD span) REFERENCES %s (k, PERIOD span)"
              .formatted(table.name, name, parent.name),
          timing());
    }
    table.foreignKey = name;
    String columns = parent.uniqueCode ? "code" : parent.key.contains(",") ? "ref, refk" : "ref";
    return Tree.node(
        "",
        "ALTER TABLE %s ADD CONSTRAINT %s FOREIGN KEY (%s) REFERENCES %s%s"
            .formatted(table.name, name, columns, parent.name, parent.uniqueCode ? " (code)" : ""),
        draft.maybe(25, " MATCH FULL"),
        draft.maybe(75, " ON DELETE ", action()),
        draft.maybe(60, " ON UPDATE ", action()),
        timing(),
        draft.usesNewerSql(20) ? Tree.option(" NOT ENFORCED") : "");
  }

  private String action() {
    return choices.any("CASCADE", "CASCADE", "SET NULL", "SET DEFAULT", "RESTRICT");
  }

  private Tree timing() {
    return draft.uses(Feature.DEFERRABLE, 60) ? Tree.option(deferrable()) : Tree.word("");
  }

  private String deferrable() {
    return choices.any(" DEFERRABLE", " DEFERRABLE INITIALLY DEFERRED");
  }

  Tree index(CrossTable table) {
    String name = draft.newName("i");
    table.indexes.add(name);
    String head = "INDEX " + name + " ON " + table.name;
    Tree predicate = draft.maybe(40, " WHERE ", choices.any("flag", "k > 1", "u IS NOT NULL"));
    return switch (choices.below(9)) {
      case 0, 1 ->
          Tree.node(
              "",
              "CREATE UNIQUE " + head,
              " (" + table.uniqueKey(choices.any("u", "abs(u)", "lower(span)")) + ")",
              predicate);
      case 2 -> Tree.word("CREATE " + head + " ((60 / k)) WHERE k <> 0");
      case 3 -> Tree.node("", "CREATE " + head + " (" + routines.bucket() + "(id))", predicate);
      case 4 -> Tree.node("", "CREATE " + head + " (" + routines.tidy("s") + ")", predicate);
      case 5 -> Tree.node("", "CREATE " + head + " USING gist (span)", predicate);
      case 6 -> Tree.node("", "CREATE " + head + " (code COLLATE " + collation() + ")", predicate);
      default ->
          Tree.node(
              "",
              "CREATE " + head,
              " ("
                  + choices.any(
                      "lower(s)", "(n + k)", "s", "x", "ref", "k, n", "lower(s) text_pattern_ops"),
              draft.maybe(30, choices.any(" DESC", " NULLS FIRST")),
              ")",
              draft.maybe(25, " INCLUDE (who)"),
              draft.maybe(15, " WITH (fillfactor = 60)"),
              predicate);
    };
  }
}
