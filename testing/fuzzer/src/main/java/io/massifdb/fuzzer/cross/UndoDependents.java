package io.massifdb.fuzzer.cross;

import static io.massifdb.fuzzer.cross.CrossDraft.NEXT;

import io.massifdb.fuzzer.cases.Choices;
import java.util.ArrayList;
import java.util.List;

/// Generates what a mistake can take beyond a table: objects of other tables that depend on it, and
/// sequences that feed it.
final class UndoDependents {
  /// `%1$s` stands for the table, and `%2$s` for a new name. Each form has a table `%2$s` at hand.
  private static final List<String> FORMS =
      List.of(
          "ALTER TABLE %2$s ENABLE ROW LEVEL SECURITY; CREATE POLICY %2$s_p ON %2$s AS RESTRICTIVE"
              + " USING (id NOT IN (SELECT id FROM %1$s))",
          "CREATE POLICY %2$s_p ON %2$s WITH CHECK (EXISTS (TABLE %1$s)); COMMENT ON POLICY %2$s_p"
              + " ON %2$s IS 'a rule'",
          "CREATE VIEW %2$s_v AS SELECT id FROM %1$s; CREATE MATERIALIZED VIEW %2$s_m AS TABLE"
              + " %2$s_v; CREATE INDEX %2$s_i ON %2$s_m (id); GRANT SELECT ON %2$s_v TO PUBLIC",
          "CREATE FUNCTION %2$s_f() RETURNS bigint IMMUTABLE RETURN (SELECT 0 * count(*) FROM"
              + " %1$s); ALTER TABLE %2$s ALTER id SET DEFAULT %2$s_f(), ADD CONSTRAINT %2$s_c"
              + " CHECK (id > %2$s_f()); CREATE INDEX %2$s_i ON %2$s ((id + %2$s_f()))",
          "CREATE FUNCTION %2$s_f(r %1$s) RETURNS bigint LANGUAGE sql AS 'SELECT 1'; CREATE VIEW"
              + " %2$s_v AS SELECT %2$s_f(NULL)",
          "CREATE FUNCTION %2$s_f() RETURNS bigint RETURN (SELECT count(*) FROM %1$s); CREATE"
              + " DOMAIN %2$s_d AS int CONSTRAINT %2$s_c CHECK (VALUE > %2$s_f())",
          "ALTER TABLE %2$s ADD whole %1$s; CREATE STATISTICS %2$s_s ON id, whole FROM %2$s;"
              + " GRANT SELECT (whole) ON %2$s TO PUBLIC; COMMENT ON COLUMN %2$s.whole IS 'a row'",
          "CREATE FUNCTION %2$s_f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';"
              + " CREATE CONSTRAINT TRIGGER %2$s_g AFTER INSERT ON %2$s FROM %1$s FOR EACH ROW"
              + " EXECUTE FUNCTION %2$s_f()",
          "CREATE PUBLICATION %2$s_pub FOR TABLE %1$s WITH (publish = 'insert, truncate')",
          "CREATE TABLE %2$s_child (extra int) INHERITS (%1$s); INSERT INTO %2$s_child (id, k)"
              + " VALUES (900, 1)",
          "CREATE STATISTICS %2$s_s ON id, k FROM %1$s; COMMENT ON TABLE %1$s IS 'a table'");

  /// As [#FORMS], in the SQL of PostgreSQL 16 to 18.
  private static final List<String> NEWER_FORMS =
      List.of(
          "CREATE VIEW %2$s_v AS SELECT * FROM (SELECT JSON_OBJECT('id': id) AS o FROM %1$s),"
              + " JSON_TABLE(o, '$' COLUMNS (id int)); GRANT MAINTAIN ON %1$s TO PUBLIC",
          "CREATE FUNCTION %2$s_f() RETURNS bigint BEGIN ATOMIC MERGE INTO %1$s USING %2$s o ON"
              + " false WHEN NOT MATCHED BY SOURCE THEN DELETE RETURNING old.id; END",
          "ALTER TABLE %1$s ADD CONSTRAINT %2$s_n NOT NULL flag NOT VALID; COMMENT ON CONSTRAINT"
              + " %2$s_n ON %1$s IS 'a rule'",
          "ALTER TABLE %2$s ADD k int, ADD CONSTRAINT %2$s_key FOREIGN KEY (id) REFERENCES %1$s"
              + " (id) NOT ENFORCED",
          "CREATE PUBLICATION %2$s_pub FOR TABLE %1$s WITH (publish = 'insert',"
              + " publish_generated_columns = stored)");

  private static final List<String> NUMBERS =
      List.of(
          "bigint DEFAULT nextval('%s')",
          "text DEFAULT 'no ' || nextval('%s')", "bigint DEFAULT nextval('%s') - 1000");

  private final CrossDraft draft;
  private final Choices choices;

  UndoDependents(CrossDraft draft) {
    this.draft = draft;
    this.choices = draft.choices;
  }

  /// The sequence that feeds a column of the table, and whose last value a row has.
  static String sequenceOf(String table) {
    return table + "_numbers";
  }

  void add(CrossTable table) {
    if (choices.percent(70)) {
      addSequence(table);
    }
    if (choices.percent(60)) {
      addReference(table);
    }
    for (int i = choices.between(1, 3); i > 0; i--) {
      String target =
          table.partitions.isEmpty() || choices.percent(60)
              ? table.name
              : choices.of(table.partitions).name();
      String name = draft.newName("other");
      draft.add("CREATE TABLE " + name + " AS SELECT 1 AS id");
      draft.add(choices.of(draft.usesNewerSql(30) ? NEWER_FORMS : FORMS).formatted(target, name));
    }
  }

  private void addSequence(CrossTable table) {
    String name = sequenceOf(table.name);
    List<String> statements = new ArrayList<>();
    statements.add("CREATE SEQUENCE " + name + choices.any("", " INCREMENT -1", " INCREMENT 3"));
    statements.add(
        "ALTER TABLE %s ADD number %s".formatted(table.name, choices.of(NUMBERS).formatted(name)));
    if (choices.percent(60)) {
      statements.add("ALTER SEQUENCE %s OWNER TO %s".formatted(name, table.owner));
      statements.add("ALTER SEQUENCE %s OWNED BY %s.number".formatted(name, table.name));
    }
    draft.add(String.join(NEXT, statements));
  }

  private void addReference(CrossTable table) {
    String name = draft.newName("referring");
    String columns = table.key.isEmpty() ? table.uniqueKey("id") : table.key;
    boolean partitioned = choices.percent(30);
    draft.add(
        "CREATE TABLE %s (id bigint, k int, CONSTRAINT %1$s_key FOREIGN KEY (%s) REFERENCES %s (%2$s))"
            .formatted(name, columns, table.name),
        partitioned
            ? " PARTITION BY LIST (k); CREATE TABLE %1$s_all PARTITION OF %1$s DEFAULT"
                .formatted(name)
            : "");
    draft.add("INSERT INTO %s SELECT id, k FROM %s".formatted(name, table.name));
  }
}
