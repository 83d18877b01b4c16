package io.massifdb.shell.describe;

import io.massifdb.shell.output.ResultTable;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/// The lines below the columns of `\d name`: everything that hangs on the relation.
final class RelationFooters {
  private static final String INDEXES =
      """
      SELECT '"' || c.relname || '" ' || CASE
          WHEN i.indisexclusion THEN pg_catalog.pg_get_constraintdef(k.oid, true)
          ELSE CASE WHEN i.indisprimary THEN 'PRIMARY KEY, '
              WHEN k.contype = 'u' THEN 'UNIQUE CONSTRAINT, '
              WHEN i.indisunique THEN 'UNIQUE, ' ELSE '' END
            || substring(pg_catalog.pg_get_indexdef(i.indexrelid, 0, true) FROM ' USING (.*)')
            || CASE WHEN k.condeferrable THEN ' DEFERRABLE' ELSE '' END
            || CASE WHEN k.condeferred THEN ' INITIALLY DEFERRED' ELSE '' END
          END || CASE WHEN i.indisvalid THEN '' ELSE ' INVALID' END
      FROM pg_catalog.pg_index i JOIN pg_catalog.pg_class c ON c.oid = i.indexrelid
      LEFT JOIN pg_catalog.pg_constraint k
        ON k.conrelid = i.indrelid AND k.conindid = i.indexrelid AND k.contype IN ('p', 'u', 'x')
      WHERE i.indrelid = :oid ORDER BY i.indisprimary DESC, c.relname
      """;

  private static final String CONSTRAINTS =
      """
      SELECT '"' || conname || '" ' || pg_catalog.pg_get_constraintdef(oid, true)
      FROM pg_catalog.pg_constraint WHERE conrelid = :oid AND contype = '%s' ORDER BY conname
      """;

  private static final String REFERENCES =
      """
      SELECT 'TABLE "' || c.relname || '" CONSTRAINT "' || k.conname || '" '
        || pg_catalog.pg_get_constraintdef(k.oid, true)
      FROM pg_catalog.pg_constraint k JOIN pg_catalog.pg_class c ON c.oid = k.conrelid
      WHERE k.confrelid = :oid AND k.contype = 'f' AND k.conparentid = 0 ORDER BY k.conname
      """;

  private static final String POLICIES =
      """
      SELECT 'POLICY "' || polname || '"'
        || CASE WHEN polpermissive THEN '' ELSE ' AS RESTRICTIVE' END
        || CASE polcmd WHEN 'r' THEN ' FOR SELECT' WHEN 'a' THEN ' FOR INSERT'
          WHEN 'w' THEN ' FOR UPDATE' WHEN 'd' THEN ' FOR DELETE' ELSE '' END
        || coalesce(E'\\n      TO ' || (SELECT string_agg(rolname, ',' ORDER BY rolname)
          FROM pg_catalog.pg_roles r WHERE r.oid = ANY (polroles)), '')
        || coalesce(E'\\n      USING (' || pg_catalog.pg_get_expr(polqual, polrelid) || ')', '')
        || coalesce(
          E'\\n      WITH CHECK (' || pg_catalog.pg_get_expr(polwithcheck, polrelid) || ')', '')
      FROM pg_catalog.pg_policy WHERE polrelid = :oid ORDER BY polname
      """;

  private static final String TRIGGERS =
      """
      SELECT substring(pg_catalog.pg_get_triggerdef(oid, true) FROM ' TRIGGER (.*)')
      FROM pg_catalog.pg_trigger
      WHERE tgrelid = :oid AND NOT tgisinternal AND tgenabled = '%s' ORDER BY tgname
      """;

  private static final String PARENT =
      """
      SELECT 'Partition of: ' || i.inhparent::pg_catalog.regclass::text || ' '
        || pg_catalog.pg_get_expr(c.relpartbound, c.oid)
      FROM pg_catalog.pg_inherits i JOIN pg_catalog.pg_class c ON c.oid = i.inhrelid
      WHERE c.oid = :oid AND c.relispartition
      """;

  private static final String PARTITIONS =
      """
      SELECT c.oid::pg_catalog.regclass::text || ' '
        || pg_catalog.pg_get_expr(c.relpartbound, c.oid)
        || CASE WHEN c.relkind = 'p' THEN ', PARTITIONED' ELSE '' END
      FROM pg_catalog.pg_inherits i JOIN pg_catalog.pg_class c ON c.oid = i.inhrelid
      WHERE i.inhparent = :oid
      ORDER BY pg_catalog.pg_get_expr(c.relpartbound, c.oid) = 'DEFAULT', 1
      """;

  private static final String INHERITS =
      """
      SELECT inhparent::pg_catalog.regclass::text
      FROM pg_catalog.pg_inherits JOIN pg_catalog.pg_class c ON c.oid = inhrelid
      WHERE inhrelid = :oid AND NOT c.relispartition ORDER BY inhseqno
      """;

  private static final String CHILDREN =
      """
      SELECT inhrelid::pg_catalog.regclass::text FROM pg_catalog.pg_inherits
      WHERE inhparent = :oid ORDER BY 1
      """;

  private static final String OPTIONS =
      """
      SELECT 'Options: ' || pg_catalog.array_to_string(reloptions, ', ')
      FROM pg_catalog.pg_class WHERE oid = :oid AND pg_catalog.cardinality(reloptions) > 0
      """;

  private final Catalog catalog;
  private final String oid;
  private final List<String> footers = new ArrayList<>();

  private RelationFooters(Catalog catalog, String oid) {
    this.catalog = catalog;
    this.oid = "'" + oid + "'::pg_catalog.oid";
  }

  static List<String> of(Catalog catalog, String oid, char kind, boolean plus) throws SQLException {
    return new RelationFooters(catalog, oid).collect(kind, plus);
  }

  private List<String> collect(char kind, boolean plus) throws SQLException {
    footers.addAll(lines(PARENT));
    if (kind == 'p') {
      footers.addAll(lines("SELECT 'Partition key: ' || pg_catalog.pg_get_partkeydef(:oid)"));
    }
    section("Indexes:", INDEXES);
    section("Check constraints:", CONSTRAINTS.formatted("c"));
    section("Foreign-key constraints:", CONSTRAINTS.formatted("f"));
    section("Referenced by:", REFERENCES);
    policies();
    if (plus && (kind == 'v' || kind == 'm')) {
      footers.add("View definition:");
      footers.addAll(lines("SELECT pg_catalog.pg_get_viewdef(:oid, true)"));
    }
    section("Triggers:", TRIGGERS.formatted("O"));
    section("Disabled user triggers:", TRIGGERS.formatted("D"));
    section("Triggers firing always:", TRIGGERS.formatted("A"));
    section("Triggers firing on replica only:", TRIGGERS.formatted("R"));
    if (kind == 'p') {
      partitions(plus);
    } else if (kind == 'r') {
      inheritance(plus);
    }
    if (plus) {
      footers.addAll(lines(OPTIONS));
    }
    return footers;
  }

  private void policies() throws SQLException {
    ResultTable flags =
        query(
            "SELECT relrowsecurity, relforcerowsecurity FROM pg_catalog.pg_class WHERE oid = :oid");
    if (flags.rows().isEmpty() || flags.value(0, 0, "f").equals("f")) {
      section("Policies (row security disabled):", POLICIES);
      return;
    }
    boolean forced = flags.value(0, 1, "f").equals("t");
    String head = "Policies (" + (forced ? "forced " : "") + "row security enabled):";
    if (!section(forced ? head : "Policies:", POLICIES)) {
      footers.add(head + " (none)");
    }
  }

  private void inheritance(boolean plus) throws SQLException {
    List<String> parents = lines(INHERITS);
    if (!parents.isEmpty()) {
      footers.add("Inherits: " + String.join(",\n          ", parents));
    }
    List<String> children = lines(CHILDREN);
    if (!children.isEmpty()) {
      footers.add(
          plus
              ? "Child tables: " + String.join(",\n              ", children)
              : "Number of child tables: " + children.size() + " (Use \\d+ to list them.)");
    }
  }

  private void partitions(boolean plus) throws SQLException {
    List<String> partitions = lines(PARTITIONS);
    if (partitions.isEmpty()) {
      footers.add("Number of partitions: 0");
    } else if (plus) {
      footers.add("Partitions: " + String.join(",\n            ", partitions));
    } else {
      footers.add("Number of partitions: " + partitions.size() + " (Use \\d+ to list them.)");
    }
  }

  /// False if it has no lines, and is left out.
  private boolean section(String head, String sql) throws SQLException {
    List<String> lines = lines(sql);
    if (!lines.isEmpty()) {
      footers.add(head);
      lines.forEach(line -> footers.add("    " + line));
    }
    return !lines.isEmpty();
  }

  private List<String> lines(String sql) throws SQLException {
    return query(sql).rows().stream().map(row -> String.valueOf(row.getFirst())).toList();
  }

  private ResultTable query(String sql) throws SQLException {
    return catalog.query(sql.replace(":oid", oid));
  }
}
