package io.massifdb.importer.compare;

import io.massifdb.importer.BothSides;
import io.massifdb.importer.Checksum;
import io.massifdb.importer.ImportException;
import io.massifdb.importer.Output;
import io.massifdb.importer.Server;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/// Compares the checksums of a standby's tables, materialized views and large objects with those of
/// its primary. What only one side has, such as a column, is left to [DefinitionComparison].
final class RowComparison {
  /// A row for each column, and one for a relation that has none.
  private static final String COLUMNS =
      """
      SELECT c.oid::regclass::text, relkind, quote_ident(attname), attnum = ANY (conkey)
      FROM (SELECT c.oid, relkind %s AND relkind IN ('r', 'm') AND relispopulated) c
        LEFT JOIN pg_attribute ON attrelid = c.oid AND attnum > 0 AND NOT attisdropped
        LEFT JOIN pg_constraint ON conrelid = c.oid AND contype = 'p'
      ORDER BY c.oid, attnum\
      """
          .formatted(Definitions.RELATIONS);

  /// A row for each MiB of each object, so that no server holds a whole one.
  private static final String LARGE_OBJECTS =
      """
      WITH RECURSIVE parts (id, owner, start, digest) AS (
        SELECT oid, pg_get_userbyid(lomowner), 0::bigint, sha256(lo_get(oid, 0, 1048576))
        FROM pg_largeobject_metadata
        UNION ALL SELECT id, owner, start + 1048576, sha256(lo_get(id, start + 1048576, 1048576))
        FROM parts WHERE digest <> sha256(''))
      SELECT * FROM parts\
      """;

  private final BothSides sides;
  private final Findings findings;

  /// Its names are quoted for SQL.
  private record Relation(boolean isView, List<String> columns, List<String> key) {}

  RowComparison(BothSides sides, Findings findings) {
    this.sides = sides;
    this.findings = findings;
  }

  /// Returns how much it has compared, in words.
  String run() throws ImportException {
    BothSides.Pair<Map<String, Relation>> relations =
        sides.read("the list of tables", (server, _) -> relations(server));
    int tables = 0;
    long rows = 0;
    for (Map.Entry<String, Relation> entry : relations.original().entrySet()) {
      Relation other = relations.copy().get(entry.getKey());
      if (other != null && isWanted("rows of " + entry.getKey())) {
        rows += compare(entry.getKey(), entry.getValue(), other);
        tables++;
      }
    }
    compareLargeObjects();
    return Output.count(tables, "table") + ", " + Output.count(rows, "row");
  }

  private boolean isWanted(String object) {
    if (findings.ignores(object)) {
      findings.notCompared(object + ", because of --ignore");
      return false;
    }
    return true;
  }

  private static Map<String, Relation> relations(Server server) throws ImportException {
    Map<String, Relation> relations = new TreeMap<>();
    for (List<String> row : server.rows(COLUMNS)) {
      Relation relation =
          relations.computeIfAbsent(
              row.get(0),
              _ -> new Relation(row.get(1).equals("m"), new ArrayList<>(), new ArrayList<>()));
      if (!row.get(2).isEmpty()) {
        relation.columns().add(row.get(2));
      }
      if (row.get(3).equals("t")) {
        relation.key().add(row.get(2));
      }
    }
    return relations;
  }

  /// Returns the number of the primary's rows.
  private long compare(String name, Relation relation, Relation other) throws ImportException {
    List<String> shared = relation.columns().stream().filter(other.columns()::contains).toList();
    List<String> key = shared.containsAll(relation.key()) ? relation.key() : List.of();
    List<String> columns = new ArrayList<>(key);
    shared.stream().filter(column -> !key.contains(column)).forEach(columns::add);
    String query =
        "SELECT %s FROM ONLY %s"
            .formatted(columns.isEmpty() ? "NULL" : String.join(", ", columns), name);
    BothSides.Pair<Checksum> sums = sides.checksums(name, query);
    long expected = sums.original().rows();
    long found = sums.copy().rows();
    if (!sums.original().equals(sums.copy())) {
      // Each side refreshes a materialized view for itself, and at a time of its own.
      BiConsumer<String, String> report =
          relation.isView() ? findings::differsAtSwitchover : findings::differs;
      report.accept(
          "rows of " + name,
          expected == found
              ? "%s on both sides, but other values".formatted(Output.count(found, "row"))
              : "%s on the primary and %s on the standby"
                  .formatted(Output.count(expected, "row"), Output.count(found, "row")));
      if (!relation.isView()) {
        new DifferingKeys(sides, name, query, key).find().forEach(findings::detail);
      }
    }
    return expected;
  }

  private void compareLargeObjects() throws ImportException {
    String name = "large objects";
    if (isWanted(name)) {
      BothSides.Pair<Checksum> sums = sides.checksums(name, LARGE_OBJECTS);
      if (!sums.original().equals(sums.copy())) {
        findings.differs(name, "their contents or owners differ, and no stream carries them");
        new DifferingKeys(sides, name, LARGE_OBJECTS, List.of("oid"))
            .find()
            .forEach(findings::detail);
      }
    }
  }
}
