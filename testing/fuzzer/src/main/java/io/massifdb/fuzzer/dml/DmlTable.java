package io.massifdb.fuzzer.dml;

import io.massifdb.fuzzer.cases.Choices;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A table for generated DML. All have the same columns; their indexes and constraints vary. Each
/// unique index has one of [#KEYS] to itself, and the foreign keys form a chain, since the result
/// of a diamond would depend on the order of PostgreSQL's triggers.
///
/// @param arbiters the unique indexes
/// @param parent the table that `ref` references
/// @param parentColumn the column that `ref` references
/// @param selfReference whether `up` references `id`
record DmlTable(
    String name,
    List<String> definition,
    List<Arbiter> arbiters,
    @Nullable DmlTable parent,
    String parentColumn,
    boolean selfReference) {
  /// The columns that statements write, in the order of the table.
  static final List<String> COLUMNS = List.of("id", "u", "s", "k", "flag", "v", "ref", "up");

  static final List<String> KEYS = List.of("id", "u", "s", "k");

  /// A unique index: its key column, and how ON CONFLICT names it.
  record Arbiter(String column, String target) {}

  /// @param newerSql whether the tables have a virtual generated column
  static List<DmlTable> schema(Choices choices, boolean newerSql) {
    List<DmlTable> tables = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      tables.add(of("t" + i, tables.isEmpty() ? null : tables.getLast(), choices, newerSql));
    }
    return tables;
  }

  /// Tables with nothing but a primary key and checks. A change of one row that commits by itself
  /// runs as a write program there, and the same change in a block runs through the operators.
  static List<DmlTable> plainSchema(Choices choices) {
    return Stream.of("t0", "t1", "t2").map(name -> plain(name, choices)).toList();
  }

  private static DmlTable plain(String name, Choices choices) {
    String definition =
        """
        CREATE TABLE %s (id int PRIMARY KEY, u int, s text, k int%s, flag boolean, v int%s, \
        ref bigint DEFAULT 1, up int, g int DEFAULT 2)\
        """
            .formatted(
                name,
                choices.any("", " CHECK (k <> v + 7)"),
                choices.any("", " NOT NULL", " CHECK (v < 12)"));
    return new DmlTable(
        name, List.of(definition), List.of(new Arbiter("id", "(id)")), null, "id", false);
  }

  /// Whether the table is one of a [#plainSchema].
  boolean isPlain() {
    return !definition.getFirst().contains("GENERATED");
  }

  private static DmlTable of(
      String name, @Nullable DmlTable parent, Choices choices, boolean newerSql) {
    boolean byU =
        parent != null && parent.arbiters.contains(new Arbiter("u", "(u)")) && choices.percent(60);
    String parentColumn = byU ? "u" : "id";
    boolean selfReference = choices.percent(35);
    String toParent = parent == null ? "" : reference(parent.name, parentColumn, choices);
    String toSelf = selfReference ? reference(name, "id", choices) : "";
    if (toParent.contains("ON DELETE CASCADE")) {
      // If cascades delete both rows, PostgreSQL's answer depends on the order of its stored rows.
      toSelf = toSelf.replace("ON DELETE RESTRICT", "ON DELETE NO ACTION");
    }
    List<String> definition = new ArrayList<>();
    definition.add(
        """
        CREATE TABLE %s (id int %s, u int, s text, k int, flag boolean, v int%s, \
        ref %s DEFAULT 1%s, up int%s, g int GENERATED ALWAYS AS (v * 2) STORED)\
        """
            .formatted(
                name,
                choices.percent(75) ? "PRIMARY KEY" : "NOT NULL UNIQUE",
                choices.any("", " NOT NULL", " CHECK (v < 12)"),
                choices.any("int", "int", "bigint"),
                toParent,
                toSelf));
    if (newerSql) {
      definition.add(
          "ALTER TABLE %s ADD w int GENERATED ALWAYS AS (%s)%s"
              .formatted(
                  name,
                  choices.any("coalesce(v, 0) + 1", "v + length(s)", "nullif(v, 11)", "7"),
                  choices.any("", "", " NOT NULL", " CHECK (w <> 10)")));
    }
    List<Arbiter> arbiters = new ArrayList<>(List.of(new Arbiter("id", "(id)")));
    List<String> unique =
        List.of(
            choices.any(
                "u:(u)",
                "u:(u)",
                "u:(u) INCLUDE (v)",
                "u:(u) NULLS NOT DISTINCT",
                "u:(u) WHERE flag",
                "u:((u / 2))"),
            choices.any("s:(s)", "s:(lower(s))", "s:(lower(s)) WHERE flag"),
            choices.any("k:(ref, k)", "k:(k, flag)", "k:(k) WHERE ref IS NOT NULL"));
    for (String option : unique) {
      if (choices.percent(65)) {
        String[] parts = option.split(":");
        definition.add("CREATE UNIQUE INDEX ON " + name + " " + parts[1]);
        arbiters.add(new Arbiter(parts[0], parts[1].replaceAll(" (INCLUDE|NULLS).*", "")));
      }
    }
    for (String index :
        List.of("(ref)", "(v DESC) INCLUDE (s)", "(k) WHERE v > 3", "((v + k))", "(g, up)")) {
      if (choices.percent(30)) {
        definition.add("CREATE INDEX ON " + name + " " + index);
      }
    }
    return new DmlTable(name, definition, arbiters, parent, parentColumn, selfReference);
  }

  private static String reference(String table, String column, Choices choices) {
    return " REFERENCES %s (%s) ON DELETE %s ON UPDATE %s%s"
        .formatted(
            table,
            column,
            action(choices),
            action(choices),
            choices.percent(20) ? " DEFERRABLE INITIALLY DEFERRED" : "");
  }

  private static String action(Choices choices) {
    return choices.percent(75)
        ? choices.any("CASCADE", "CASCADE", "SET NULL")
        : choices.any("NO ACTION", "RESTRICT", "SET DEFAULT");
  }
}
