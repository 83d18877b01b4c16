package io.massifdb.server.console.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Puts together the SQL of a table or a view as `pg_dump` does, from what `pg_get_constraintdef`
/// and its kin print. So a role sees what it could read from the catalog itself. The queries take
/// only the table's number, never a name.
final class DefinitionQueries {
  private static final String TABLE =
      """
      SELECT c.oid::regclass::text AS qualified, nspname, relname, relkind::text AS kind,
             relpersistence::text AS persistence, pg_get_userbyid(relowner) AS owner,
             (SELECT string_agg(option_name || '=' || CASE WHEN option_value ~ '^([a-z_][a-z0-9_]*|[0-9.]+)$'
                THEN option_value ELSE quote_literal(option_value) END, ', ')
              FROM pg_options_to_table(reloptions)) AS options,
             pg_get_partkeydef(c.oid) AS partition_key,
             CASE WHEN relkind IN ('v', 'm') THEN pg_get_viewdef(c.oid, true) END AS query,
             inhparent, inhparent::regclass::text AS parent, pg_get_expr(relpartbound, c.oid) AS bound,
             (SELECT string_agg('INHERIT ' || i.inhparent::regclass::text, ', ' ORDER BY i.inhseqno)
              FROM pg_inherits AS i WHERE i.inhrelid = c.oid AND NOT relispartition) AS inherits,
             relrowsecurity, relforcerowsecurity,
             quote_literal(obj_description(c.oid, 'pg_class')) AS remark
      FROM pg_class AS c JOIN pg_namespace AS massif_console ON massif_console.oid = relnamespace
        LEFT JOIN pg_inherits ON inhrelid = c.oid AND relispartition
      WHERE c.oid = :id\
      """;

  private static final String COLUMNS =
      """
      SELECT attnum, quote_ident(attname) AS name, format_type(atttypid, atttypmod) AS type,
             CASE WHEN attcollation <> typcollation THEN attcollation::regcollation::text END AS collated,
             attnotnull AND NOT EXISTS (SELECT FROM pg_constraint WHERE conrelid = :id
               AND contype = 'n' AND conkey[1] = attnum AND NOT convalidated) AS attnotnull,
             attidentity::text AS identity, attgenerated::text AS generated,
             pg_get_expr(adbin, adrelid) AS expression,
             quote_literal(col_description(attrelid, attnum)) AS remark
      FROM pg_attribute AS massif_console
        LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
        LEFT JOIN pg_type AS t ON t.oid = atttypid
      WHERE attrelid = :id AND attnum > 0 AND NOT attisdropped ORDER BY attnum\
      """;

  private static final String IDENTITIES =
      """
      SELECT refobjsubid AS attnum, format(' (START WITH %s INCREMENT BY %s)', seqstart, seqincrement) AS sql
      FROM pg_depend AS massif_console JOIN pg_sequence ON seqrelid = objid
      WHERE refobjid = :id AND deptype = 'i' AND classid = 'pg_class'::regclass
        AND (seqstart <> 1 OR seqincrement <> 1)\
      """;

  /// A partition gets its parent's foreign keys and triggers when it is attached. A NOT NULL with a
  /// default name stands with its column.
  private static final String CONSTRAINTS =
      """
      SELECT quote_ident(conname) AS name, pg_get_constraintdef(k.oid, true) AS sql, convalidated,
             array_to_string(reloptions, ', ') AS options
      FROM pg_constraint AS k LEFT JOIN pg_class AS massif_console
        ON massif_console.oid = conindid AND contype IN ('p', 'u')
      WHERE conrelid = :id AND contype <> 't' AND (contype <> 'f' OR conparentid = 0)
        AND NOT (contype = 'n' AND convalidated AND conname LIKE '%\\_not\\_null')
      ORDER BY contype <> 'p', conname\
      """;

  private static final String INDEXES =
      """
      SELECT pg_get_indexdef(indexrelid) AS sql FROM pg_index AS massif_console
      WHERE indrelid = :id AND indexrelid NOT IN (
        SELECT conindid FROM pg_constraint WHERE conrelid = :id AND contype IN ('p', 'u', 'x'))
      ORDER BY 1\
      """;

  private static final String TRIGGERS =
      """
      SELECT pg_get_triggerdef(oid, true) AS sql, quote_ident(tgname) AS name,
             CASE tgenabled WHEN 'D' THEN 'DISABLE' WHEN 'A' THEN 'ENABLE ALWAYS'
               WHEN 'R' THEN 'ENABLE REPLICA' END AS state
      FROM pg_trigger AS massif_console
      WHERE tgrelid = :id AND NOT tgisinternal AND tgparentid = 0 ORDER BY tgname\
      """;

  private static final String POLICIES =
      """
      SELECT quote_ident(polname) AS name, polpermissive,
             CASE polcmd WHEN 'r' THEN 'SELECT' WHEN 'a' THEN 'INSERT' WHEN 'w' THEN 'UPDATE'
               WHEN 'd' THEN 'DELETE' END AS command,
             (SELECT string_agg(quote_ident(rolname), ', ' ORDER BY rolname)
              FROM pg_roles AS r WHERE r.oid = ANY (polroles)) AS roles,
             pg_get_expr(polqual, polrelid) AS visible, pg_get_expr(polwithcheck, polrelid) AS checked
      FROM pg_policy AS massif_console WHERE polrelid = :id ORDER BY polname\
      """;

  private static final String PARTITIONS =
      """
      SELECT inhrelid AS table_id, inhrelid::regclass::text AS name,
             pg_get_expr(relpartbound, inhrelid) AS bound
      FROM pg_inherits AS massif_console JOIN pg_class AS c ON c.oid = inhrelid
      WHERE inhparent = :id ORDER BY 2\
      """;

  private final ViewerSession session;
  private final long id;

  private record Row(Map<String, @Nullable Object> values) {
    /// Empty for NULL.
    String text(String column) {
      return Objects.toString(values.get(column), "");
    }

    /// The value between two texts; empty if there is none.
    String between(String before, String column, String after) {
      return text(column).isEmpty() ? "" : before + text(column) + after;
    }

    boolean is(String column) {
      return Boolean.TRUE.equals(values.get(column));
    }
  }

  DefinitionQueries(ViewerSession session, long id) {
    this.session = session;
    this.id = id;
  }

  Optional<TableDefinition> read() {
    return rows(TABLE).stream().findFirst().map(this::definition);
  }

  private TableDefinition definition(Row table) {
    boolean partitioned = table.text("kind").equals("p");
    String type =
        switch (table.text("kind")) {
          case "v" -> "VIEW";
          case "m" -> "MATERIALIZED VIEW";
          default -> "TABLE";
        };
    return new TableDefinition(
        table.text("nspname"),
        table.text("relname"),
        partitioned ? "partitioned table" : type.toLowerCase(Locale.ROOT),
        table.text("owner"),
        statements(table, type).stream().collect(Collectors.joining(";\n\n", "", ";")),
        (Long) table.values().get("inhparent"),
        partitioned ? NaturalOrder.sorted(query(PARTITIONS), "name") : List.of());
  }

  private List<String> statements(Row table, String type) {
    String name = table.text("qualified");
    String alter = "ALTER TABLE " + name + " ";
    String persistence =
        switch (table.text("persistence")) {
          case "t" -> "TEMPORARY ";
          case "u" -> "UNLOGGED ";
          default -> "";
        };
    String create = "CREATE " + persistence + type + " " + name;
    String options = table.between(" WITH (", "options", ")");
    List<Row> columns = rows(COLUMNS);
    List<String> statements = new ArrayList<>();
    if (type.equals("TABLE")) {
      List<String> elements = columns(columns);
      for (Row it : rows(CONSTRAINTS)) {
        // CREATE TABLE would make it valid.
        if (it.is("convalidated")) {
          elements.add(constraint(it));
        } else {
          statements.add(alter + "ADD " + constraint(it));
        }
      }
      String body = elements.isEmpty() ? "" : "\n    " + String.join(",\n    ", elements) + "\n";
      statements.addFirst(
          create
              + " ("
              + body
              + ")"
              + table.between(" PARTITION BY ", "partition_key", "")
              + options);
    } else {
      statements.add(create + options + " AS\n" + table.text("query").replaceFirst(";$", ""));
    }
    rows(INDEXES).forEach(index -> statements.add(index.text("sql")));
    statements.add(
        table.between(
            "ALTER TABLE ", "parent", " ATTACH PARTITION " + name + " " + table.text("bound")));
    statements.add(table.between(alter, "inherits", ""));
    for (Row trigger : rows(TRIGGERS)) {
      statements.add(trigger.text("sql"));
      statements.add(trigger.between(alter, "state", " TRIGGER " + trigger.text("name")));
    }
    statements.add(table.is("relrowsecurity") ? alter + "ENABLE ROW LEVEL SECURITY" : "");
    statements.add(table.is("relforcerowsecurity") ? alter + "FORCE ROW LEVEL SECURITY" : "");
    rows(POLICIES).forEach(policy -> statements.add(policy(policy, name)));
    statements.add(table.between("COMMENT ON " + type + " " + name + " IS ", "remark", ""));
    for (Row column : columns) {
      String target = name + "." + column.text("name");
      statements.add(column.between("COMMENT ON COLUMN " + target + " IS ", "remark", ""));
    }
    statements.removeIf(String::isEmpty);
    return statements;
  }

  private List<String> columns(List<Row> columns) {
    boolean hasIdentity = columns.stream().anyMatch(it -> !it.text("identity").isEmpty());
    List<Row> identities = hasIdentity ? rows(IDENTITIES) : List.of();
    List<String> texts = new ArrayList<>();
    for (Row column : columns) {
      String sequence =
          identities.stream()
              .filter(it -> it.text("attnum").equals(column.text("attnum")))
              .map(it -> it.text("sql"))
              .collect(Collectors.joining());
      String value =
          switch (column.text("identity") + column.text("generated")) {
            case "a" -> " GENERATED ALWAYS AS IDENTITY" + sequence;
            case "d" -> " GENERATED BY DEFAULT AS IDENTITY" + sequence;
            case "s" -> column.between(" GENERATED ALWAYS AS (", "expression", ") STORED");
            case "v" -> column.between(" GENERATED ALWAYS AS (", "expression", ") VIRTUAL");
            default -> column.between(" DEFAULT ", "expression", "");
          };
      texts.add(
          column.text("name")
              + " "
              + column.text("type")
              + column.between(" COLLATE ", "collated", "")
              + value
              + (column.is("attnotnull") ? " NOT NULL" : ""));
    }
    return texts;
  }

  /// The options of a key's index, such as its hash shards, go before the key's timing.
  private static String constraint(Row constraint) {
    String sql = constraint.text("sql");
    int timing = sql.lastIndexOf(')') + 1;
    return "CONSTRAINT "
        + constraint.text("name")
        + " "
        + sql.substring(0, timing)
        + constraint.between(" WITH (", "options", ")")
        + sql.substring(timing);
  }

  private static String policy(Row policy, String table) {
    return "CREATE POLICY "
        + policy.text("name")
        + " ON "
        + table
        + (policy.is("polpermissive") ? "" : " AS RESTRICTIVE")
        + policy.between(" FOR ", "command", "")
        + policy.between(" TO ", "roles", "")
        + policy.between(" USING (", "visible", ")")
        + policy.between(" WITH CHECK (", "checked", ")");
  }

  private List<Row> rows(String query) {
    return query(query).stream().map(Row::new).toList();
  }

  private List<Map<String, @Nullable Object>> query(String query) {
    return session.query(query.replace(":id", "'" + id + "'::oid"));
  }
}
