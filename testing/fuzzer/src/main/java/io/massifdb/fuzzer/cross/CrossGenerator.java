package io.massifdb.fuzzer.cross;

import static io.massifdb.fuzzer.cross.CrossDraft.NEXT;

import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.cases.Tree;
import io.massifdb.fuzzer.cross.CrossDraft.Feature;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/// Generates a case that crosses features: a schema, and then DML and DDL by several roles.
///
/// A case is a list of steps, each of one or more statements. Any subset of the steps has one right
/// answer too, so shrinking cannot turn a fault into a matter of row order.
final class CrossGenerator {
  private static final int ROUNDS = 12;

  private final Choices choices;
  private final CrossDraft draft;
  private final CrossRoutines routines;
  private final CrossTables tables;
  private final CrossRules rules;
  private final CrossStatements statements;
  private final CrossMigrations migrations;
  private final CrossUndos undos;
  private final CrossEmbeddings embeddings;
  private final Choices expiries;
  private final CrossHooks hooks;
  private final CrossLineage lineage;
  private final List<Supplier<Tree>> shapes = new ArrayList<>();

  /// The kind of copy that a case compares besides answers and rows.
  enum Copy {
    NONE,
    DUMP,
    BACKUP,
    SUBSCRIBER,
    STANDBY,
    CLONE
  }

  /// @param vectors whether the servers offer pgvector
  CrossGenerator(Choices choices, boolean newerSql, boolean vectors) {
    this.choices = choices;
    draft = new CrossDraft(choices, newerSql);
    routines = new CrossRoutines(draft);
    embeddings = new CrossEmbeddings(draft, choices.aside(), newerSql && vectors);
    tables = new CrossTables(draft, routines, embeddings.typeAndLiterals());
    rules = new CrossRules(draft, routines);
    statements = new CrossStatements(draft, routines, rules);
    migrations = new CrossMigrations(draft, routines, tables, rules);
    undos = new CrossUndos(draft, choices.aside());
    expiries = choices.aside().aside().aside().aside();
    hooks = new CrossHooks(draft, expiries.aside().aside().aside());
    lineage = new CrossLineage(draft, hooks.choices().aside().aside());
  }

  List<Tree> steps(Copy copy) {
    draft.isCopied = copy != Copy.NONE;
    for (int i = choices.any(1, 2, 2, 3); i > 0; i--) {
      table();
    }
    String backup = copy == Copy.BACKUP ? "BACKUP " + backupTarget() + " INTO " : "";
    if (copy == Copy.BACKUP) {
      draft.add(backup + CrossBackup.PLACE);
    }
    work(migrations::any, /* mayReshape= */ true);
    if (copy == Copy.BACKUP && choices.percent(50)) {
      draft.add(backup + "LATEST IN " + CrossBackup.PLACE);
    }
    if (copy == Copy.SUBSCRIBER || copy == Copy.STANDBY) {
      // The subscriber would lack a table that is created later.
      routines.config();
      rules.audit();
      boolean viaRoot = choices.percent(50);
      boolean standby = copy == Copy.STANDBY;
      draft.add(CrossSubscriber.publication(viaRoot, standby));
      // A standby has the source's partitions, and would lack a new one.
      work(table -> migrations.whilePublished(table, viaRoot && !standby), /* mayReshape= */ false);
    } else {
      work(migrations::any, /* mayReshape= */ true);
    }
    if (copy == Copy.DUMP) {
      draft.add(CrossDump.COMMAND);
    }
    if (copy == Copy.CLONE) {
      draft.add(CrossHistory.STEP);
    }
    return draft.steps();
  }

  /// A schema with rows and a few migrations, in which other objects depend on the tables.
  List<Tree> stepsBeforeMistakes() {
    draft.isCopied = true;
    for (int i = choices.any(1, 2, 2, 3); i > 0; i--) {
      table();
    }
    for (int i = 0; i < ROUNDS / 2; i++) {
      draft.add(migrations.any(draft.table()));
      embeddings.maybeAdd(/* mayReshape= */ true);
    }
    draft.tables.forEach(new UndoDependents(draft)::add);
    return draft.steps();
  }

  private String backupTarget() {
    if (choices.percent(50)) {
      return "DATABASE " + CrossServers.DATABASE;
    }
    List<String> names = new ArrayList<>();
    draft.tables.forEach(table -> names.add(table.name));
    names.add("public." + routines.config());
    names.add(routines.counter());
    return "TABLE " + String.join(", ", names);
  }

  private void table() {
    List<CrossTable> parents =
        draft.tables.stream().filter(table -> table.uniqueCode || !table.key.isEmpty()).toList();
    CrossTable table = tables.create();
    if (!parents.isEmpty() && draft.has(Feature.FOREIGN_KEYS)) {
      draft.add(tables.foreignKey(table, choices.of(parents)));
    }
    if (draft.uses(Feature.NUMBERING, 40) && !table.identity) {
      draft.add(
          "ALTER TABLE " + table.name + " ALTER num SET DEFAULT " + routines.nextNumber(table));
    }
    some(Feature.INDEXES, () -> draft.add(tables.index(table)));
    some(Feature.TRIGGERS, () -> draft.add(rules.trigger(table)));
    for (int i = 0; i < 4; i++) {
      addAsAnybody(statements.insert(table, table.name).get());
    }
    some(Feature.POLICIES, () -> draft.add(rules.policy(table)));
    some(Feature.VIEWS, () -> addAsAnybody(rules.view(table)));
  }

  private void some(Feature feature, Runnable define) {
    for (int i = draft.has(feature) ? choices.any(0, 1, 1, 2) : 0; i > 0; i--) {
      define.run();
    }
  }

  private void work(Function<CrossTable, Tree> migration, boolean mayReshape) {
    for (int round = 0; round < ROUNDS; round++) {
      CrossTable table = draft.table();
      switch (choices.below(10)) {
        case 0, 1, 2 -> addAsMaintainer(table, migration.apply(table));
        case 3 -> addAsAnybody(transaction(table, () -> shape(table).get()));
        case 4 -> addAsMaintainer(table, transaction(table, () -> migration.apply(table)));
        default -> {
          // MassifDB caches the plan of a repeated shape, and PostgreSQL after five executions.
          Supplier<Tree> shape = shape(table);
          String role = draft.role();
          for (int i = choices.any(0, 0, 1, 3, 6); i > 0; i--) {
            draft.addAs(role, shape.get());
          }
          addAsAnybody(shape.get());
        }
      }
      undos.maybeAdd();
      embeddings.maybeAdd(mayReshape);
      CrossTtl.maybeAdd(draft, expiries);
      lineage.maybeAdd(mayReshape);
      if (mayReshape) {
        hooks.maybeAdd();
      }
    }
  }

  /// A new shape, or an earlier one whose cached plan may be out of date.
  private Supplier<Tree> shape(CrossTable table) {
    if (!shapes.isEmpty() && choices.percent(30)) {
      return choices.of(shapes);
    }
    shapes.add(statements.any(table));
    return shapes.getLast();
  }

  private Tree transaction(CrossTable table, Supplier<Tree> middle) {
    List<Tree> body = new ArrayList<>();
    if (draft.uses(Feature.DEFERRABLE, 50)) {
      body.add(Tree.word("SET CONSTRAINTS ALL DEFERRED"));
    }
    body.add(shape(table).get());
    if (draft.uses(Feature.DEFERRABLE, 30)) {
      body.add(Tree.word("SET CONSTRAINTS ALL IMMEDIATE"));
    }
    body.add(
        choices.percent(20)
            ? Tree.node("", "SAVEPOINT s" + NEXT, middle.get(), NEXT + "ROLLBACK TO s")
            : middle.get());
    body.add(shape(table).get());
    return Tree.node(
        "",
        "BEGIN",
        draft.maybe(50, " ISOLATION LEVEL ", choices.any("READ COMMITTED", "REPEATABLE READ")),
        NEXT,
        Tree.list(NEXT, body),
        NEXT + (choices.percent(10) ? "ROLLBACK" : "COMMIT"));
  }

  private void addAsAnybody(Tree step) {
    if (choices.percent(30)) {
      draft.add(step);
    } else {
      draft.addAs(draft.role(), step);
    }
  }

  private void addAsMaintainer(CrossTable table, Tree step) {
    // PostgreSQL 15 checks the foreign keys of a DETACH under the caller's policies, and leaves
    // orphans.
    boolean mustSeeAll =
        draft.has(Feature.POLICIES)
            && draft.has(Feature.FOREIGN_KEYS)
            && step.text().contains(" DETACH ");
    if (choices.percent(50) || mustSeeAll) {
      draft.add(step);
    } else {
      draft.addAs(choices.percent(75) ? table.owner : draft.role(), step);
    }
  }
}
