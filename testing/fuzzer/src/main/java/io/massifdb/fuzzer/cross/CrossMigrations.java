package io.massifdb.fuzzer.cross;

import static io.massifdb.fuzzer.cross.CrossDraft.NEXT;

import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.cases.Tree;
import io.massifdb.fuzzer.cross.CrossDraft.Feature;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// Generates DDL for tables that have rows and cached plans.
final class CrossMigrations {
  private final CrossDraft draft;
  private final Choices choices;
  private final CrossRoutines routines;
  private final CrossTables tables;
  private final CrossRules rules;

  CrossMigrations(CrossDraft draft, CrossRoutines routines, CrossTables tables, CrossRules rules) {
    this.draft = draft;
    this.choices = draft.choices;
    this.routines = routines;
    this.tables = tables;
    this.rules = rules;
  }

  Tree any(CrossTable table) {
    String alter = "ALTER TABLE " + table.name;
    if (draft.usesNewerSql(20)) {
      return Tree.word(newerChange(table));
    }
    List<Supplier<Object>> options = keepingShape(table);
    options.add(() -> addColumn(table));
    options.add(() -> alter + retype());
    options.add(() -> alter + alterColumn());
    options.add(() -> Tree.node("", alter + " ADD ", tables.constraint(table)));
    options.add(() -> rename(table));
    if (!table.constraints.isEmpty()) {
      options.add(() -> alter + " DROP CONSTRAINT " + take(table.constraints));
    }
    if (!table.addedColumns.isEmpty()) {
      options.add(() -> alter + " DROP " + take(table.addedColumns) + cascade());
    }
    options.add(() -> declaration(table));
    if (draft.has(Feature.INDEXES)) {
      options.add(() -> tables.index(table));
      options.add(() -> tables.index(table));
    }
    if (!table.indexes.isEmpty()) {
      options.add(() -> "DROP INDEX " + take(table.indexes));
      options.add(() -> rebuild(table));
    }
    if (draft.defines("scaled")) {
      options.add(() -> keepingGeneratedValues(table));
    }
    if (!table.freeBounds.isEmpty()) {
      options.add(() -> tables.partition(table));
      options.add(() -> tables.partition(table));
    }
    if (!table.partitions.isEmpty()) {
      options.add(() -> changePartition(table));
      options.add(() -> changePartition(table));
    }
    if (draft.has(Feature.EXTENSIONS)) {
      options.add(() -> "DROP EXTENSION IF EXISTS " + tables.extension("pgcrypto") + cascade());
    }
    for (String routine : List.of("tidy", "caller", "level_of", "scaled")) {
      if (draft.defines(routine) && choices.percent(20)) {
        options.add(() -> "DROP FUNCTION " + routine + cascade());
      }
    }
    return Tree.node("", choices.of(options).get());
  }

  private String newerChange(CrossTable table) {
    String alter = "ALTER TABLE " + table.name;
    List<String> options = new ArrayList<>();
    String column = choices.any("n", "k", "u");
    String add = "%s ADD CONSTRAINT %s_known NOT NULL %2$s".formatted(alter, column);
    options.add(add + choices.any("", " NOT VALID", " NOT VALID"));
    options.add(add + " NOT VALID" + NEXT + alter + " VALIDATE CONSTRAINT " + column + "_known");
    options.add(alter + " DROP CONSTRAINT IF EXISTS " + column + "_known");
    options.add(alter + " ALTER s SET " + choices.any("STATISTICS", "STORAGE") + " DEFAULT");
    if (draft.has(Feature.GENERATED_COLUMNS)) {
      String set = alter + " ALTER g SET EXPRESSION AS (%s)";
      options.add(set.formatted(choices.any("k * 1_000", "length(code)")));
      options.add(set.formatted(choices.any("u - id", "NULL")));
    }
    if (!table.foreignKey.isEmpty()) {
      options.add(alter + " ALTER CONSTRAINT " + table.foreignKey + " NOT ENFORCED");
      options.add(alter + " ALTER CONSTRAINT " + table.foreignKey + " ENFORCED");
    }
    return choices.of(options);
  }

  /// DDL that only a dump shows.
  private String declaration(CrossTable table) {
    return choices.any(
        "ALTER TABLE " + table.name + " ALTER s SET STATISTICS " + choices.between(1, 500),
        "ALTER TABLE " + table.name + " ALTER s SET STORAGE MAIN",
        "COMMENT ON COLUMN " + table.name + ".s IS 'a text'");
  }

  /// DDL that a subscriber need not repeat. A new partition is such if the root is published.
  Tree whilePublished(CrossTable table, boolean viaRoot) {
    if (viaRoot && !table.freeBounds.isEmpty() && choices.percent(50)) {
      return Tree.node("", draft.maybe(50, truncate(table), NEXT), tables.partition(table));
    }
    return Tree.node("", choices.of(keepingShape(table)).get());
  }

  private List<Supplier<Object>> keepingShape(CrossTable table) {
    String alter = "ALTER TABLE " + table.name;
    List<Supplier<Object>> options = new ArrayList<>();
    options.add(() -> choices.any(truncate(table), "ANALYZE " + table.name));
    if (draft.defines("config")) {
      options.add(() -> "UPDATE public.config SET level = " + choices.between(1, 5));
      // PostgreSQL does not always plan again when a new table hides one that a plan reads.
      options.add(() ->
          String.join(
              NEXT,
              "CREATE TEMP " + choices.any("TABLE", "VIEW") + " config AS SELECT 1 AS level",
              "GRANT SELECT ON config TO PUBLIC",
              "DISCARD PLANS"));
    }
    if (draft.has(Feature.TRIGGERS)) {
      options.add(() -> rules.trigger(table));
    }
    if (!table.triggers.isEmpty()) {
      options.add(() ->
          choices.percent(40)
              ? "DROP TRIGGER " + take(table.triggers) + " ON " + table.name
              : alter
                  + choices.any(" DISABLE", " ENABLE ALWAYS")
                  + " TRIGGER "
                  + choices.of(table.triggers));
    }
    if (draft.has(Feature.POLICIES)) {
      options.add(() -> rules.policy(table));
    }
    if (!table.policies.isEmpty()) {
      options.add(() -> changePolicy(table));
    }
    if (draft.has(Feature.VIEWS)) {
      options.add(() -> rules.view(table));
      options.add(() -> "REFRESH MATERIALIZED VIEW " + summary(table));
    }
    if (!table.views.isEmpty()) {
      options.add(() -> changeView(table));
    }
    if (draft.has(Feature.PRIVILEGES)) {
      options.add(() -> rules.grant(table));
      options.add(() -> rules.grant(table));
    }
    return options;
  }

  private String truncate(CrossTable table) {
    return "TRUNCATE " + table.name + choices.any("", " RESTART IDENTITY") + cascade();
  }

  private String summary(CrossTable table) {
    String name = table.name + "_sums";
    return draft.once(
        name,
        () -> {
          draft.addAs(
              table.owner,
              "CREATE MATERIALIZED VIEW %s AS SELECT k, count(*) AS total, %s AS who FROM %s GROUP BY k"
                  .formatted(name, routines.caller(), table.name));
          return name;
        });
  }

  private String changePolicy(CrossTable table) {
    String on = " ON " + table.name;
    return switch (choices.below(3)) {
      case 0 -> "DROP POLICY " + take(table.policies) + on;
      case 1 -> "ALTER POLICY " + choices.of(table.policies) + on + " TO " + draft.role();
      default ->
          "ALTER TABLE "
              + table.name
              + choices.any(" FORCE", " NO FORCE", " DISABLE")
              + " ROW LEVEL SECURITY";
    };
  }

  private String changeView(CrossTable table) {
    String view = choices.of(table.views);
    return switch (choices.below(4)) {
      case 0 -> "DROP VIEW " + take(table.views) + cascade();
      case 1 -> "ALTER VIEW " + view + choices.any(" SET", " RESET") + " (security_invoker)";
      case 2 -> "ALTER VIEW " + view + " ALTER n SET DEFAULT 11";
      default ->
          "CREATE OR REPLACE VIEW %s AS SELECT * FROM %s WHERE %s"
              .formatted(view, table.name, rules.condition());
    };
  }

  private String addColumn(CrossTable table) {
    String name = draft.newName("a");
    table.addedColumns.add(name);
    String definition =
        switch (choices.below(draft.has(Feature.GENERATED_COLUMNS) ? 4 : 2)) {
          case 0 -> "text DEFAULT " + routines.caller();
          case 1 -> choices.any("int NOT NULL DEFAULT 7", "text", "interval day DEFAULT '3'");
          default -> tables.generated();
        };
    return "ALTER TABLE " + table.name + " ADD " + name + " " + definition;
  }

  private String retype() {
    return switch (choices.below(4)) {
      case 0 -> " ALTER s TYPE " + tables.textType();
      case 1 -> " ALTER n TYPE " + tables.numberType() + choices.any("", " USING n + 1");
      case 2 -> " ALTER " + choices.any("id", "ref", "u", "pos") + " TYPE bigint";
      default ->
          choices.any(" ALTER u TYPE int USING u / 2", " ALTER flag TYPE boolean USING NOT flag");
    };
  }

  private String alterColumn() {
    return choices.percent(25)
        ? " ADD " + tables.check() + " NOT VALID"
        : " ALTER "
            + choices.any("n", "k")
            + choices.any(" SET NOT NULL", " DROP NOT NULL", " SET DEFAULT 2", " DROP DEFAULT");
  }

  /// DDL must not compute stored values again. The function is wrong only for that long, because no
  /// server promises which updates compute a generated column.
  private Tree keepingGeneratedValues(CrossTable table) {
    return Tree.node(
        "",
        routines.replaceScaled(3),
        NEXT,
        choices.percent(70) ? tables.index(table) : rebuild(table),
        NEXT,
        routines.replaceScaled(2));
  }

  /// Two objects exchange their names. Stored definitions must stay with the objects.
  private String rename(CrossTable table) {
    CrossTable other = draft.table();
    String swap =
        other.equals(table)
            ? "ALTER TABLE %1$s RENAME u TO spare; ALTER TABLE %1$s RENAME refk TO u;"
                + " ALTER TABLE %1$s RENAME spare TO refk;"
            : "ALTER TABLE %1$s RENAME TO spare; ALTER TABLE %2$s RENAME TO %1$s;"
                + " ALTER TABLE spare RENAME TO %2$s;";
    return "DO $$ BEGIN " + swap.formatted(table.name, other.name) + " END $$";
  }

  /// Rebuilds the indexes while [CrossRoutines#bucket] tests as whom it runs.
  private String rebuild(CrossTable table) {
    String statement =
        table.isPartitioned() || choices.percent(60)
            ? "ALTER TABLE %s ADD %s boolean DEFAULT random() < 2"
                .formatted(table.name, draft.newName("a"))
            : "REINDEX TABLE " + table.name;
    return String.join(NEXT, "SET fuzz.rebuild = 'on'", statement, "SET fuzz.rebuild = 'off'");
  }

  private Object changePartition(CrossTable table) {
    CrossTable.Partition partition = choices.of(table.partitions);
    String alter = "ALTER TABLE " + table.name;
    String detach = alter + " DETACH PARTITION " + partition.name();
    return switch (choices.below(5)) {
      case 0, 1 ->
          detach + NEXT + alter + " ATTACH PARTITION " + partition.name() + " " + partition.bound();
      case 2 -> Tree.node("", "ALTER TABLE " + partition.name() + " ADD ", tables.exclusion());
      default -> {
        table.partitions.remove(partition);
        table.freeBounds.add(partition.bound());
        yield choices.any(detach, "DROP TABLE " + partition.name());
      }
    };
  }

  private String cascade() {
    return choices.any("", " CASCADE");
  }

  private String take(List<String> names) {
    return names.remove(choices.below(names.size()));
  }
}
