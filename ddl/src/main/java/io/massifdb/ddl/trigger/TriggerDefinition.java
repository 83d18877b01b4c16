package io.massifdb.ddl.trigger;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.descriptor.Trigger.Event;
import io.massifdb.catalog.descriptor.Trigger.Time;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.Names;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Trees;
import io.massifdb.sqlfrontend.tree.TriggerChange;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Implements CREATE TRIGGER, and checks that its clauses fit together.
record TriggerDefinition(TriggerChange.Create create, TableDescriptor table, DdlContext context) {
  static SchemaChange create(TriggerChange.Create create, DdlContext context) {
    return new TriggerDefinition(create, Triggers.table(create.table(), context), context).define();
  }

  private SchemaChange define() {
    requireKindOfRelation();
    context.requirePrivilege("trigger", table);
    requireLevel();
    String oldTable = transition(false);
    String newTable = transition(true);
    if (!oldTable.isEmpty() && oldTable.equals(newTable)) {
      throw invalid("OLD TABLE name and NEW TABLE name cannot be the same");
    }
    String condition = condition();
    Trigger.Action action = TriggerFunctions.action(create.function(), create.arguments(), context);
    Trigger replaced = replaced();
    return Triggers.store(
        table,
        new Trigger(
            replaced == null ? context.newId().getAsLong() : replaced.oid(),
            create.name(),
            create.time(),
            create.events(),
            create.forEachRow(),
            columns(),
            condition,
            action,
            oldTable,
            newTable,
            constraint(),
            Trigger.Mode.ORIGIN,
            replaced == null ? null : replaced.comment(),
            !context.rights().ownsRelation(table)
                && context.values().isActive(FormatFeature.TRIGGER_AUTHORS)),
        context);
  }

  private void requireKindOfRelation() {
    if (!table.isView() && create.time() == Time.INSTEAD_OF) {
      throw wrongKind("Tables cannot have INSTEAD OF triggers.");
    }
    if (table.isView() && create.time() != Time.INSTEAD_OF && create.forEachRow()) {
      throw wrongKind("Views cannot have row-level BEFORE or AFTER triggers.");
    }
    if (table.isView() && has(Event.TRUNCATE)) {
      throw wrongKind("Views cannot have TRUNCATE triggers.");
    }
  }

  private void requireLevel() {
    if (create.forEachRow() && has(Event.TRUNCATE)) {
      throw unsupported("TRUNCATE FOR EACH ROW triggers are not supported");
    }
    if (create.time() != Time.INSTEAD_OF) {
      return;
    }
    if (!create.forEachRow()) {
      throw unsupported("INSTEAD OF triggers must be FOR EACH ROW");
    }
    if (create.condition() != null) {
      throw unsupported("INSTEAD OF triggers cannot have WHEN conditions");
    }
    if (!create.columns().isEmpty()) {
      throw unsupported("INSTEAD OF triggers cannot have column lists");
    }
  }

  /// Returns the name of the OLD or NEW transition table, or an empty string.
  private String transition(boolean isNew) {
    List<TriggerChange.Transition> given =
        Each.filter(create.transitions(), it -> it.isNew() == isNew);
    if (given.isEmpty()) {
      return "";
    }
    String which = isNew ? "NEW TABLE" : "OLD TABLE";
    if (table.isView()) {
      throw wrongKind("Triggers on views cannot have transition tables.");
    }
    if (create.forEachRow() && table.inheritance().hasParents()) {
      throw unsupported(
          "ROW triggers with transition tables are not supported on inheritance children");
    }
    if (create.time() != Time.AFTER) {
      throw invalid("transition table name can only be specified for an AFTER trigger");
    }
    if (has(Event.TRUNCATE)) {
      throw unsupported("TRUNCATE triggers with transition tables are not supported");
    }
    if (create.events().size() > 1) {
      throw unsupported(
          "transition tables cannot be specified for triggers with more than one event");
    }
    if (!create.columns().isEmpty()) {
      throw unsupported("transition tables cannot be specified for triggers with column lists");
    }
    if (has(isNew ? Event.DELETE : Event.INSERT)) {
      throw invalid(
          which
              + " can only be specified for "
              + (isNew ? "an INSERT" : "a DELETE")
              + " or UPDATE trigger");
    }
    if (given.size() > 1) {
      throw invalid(which + " cannot be specified multiple times");
    }
    return given.getFirst().name();
  }

  private @Nullable String condition() {
    Statement.Expression when = create.condition();
    if (when == null) {
      return null;
    }
    String query = Trigger.conditionQuery(Names.qualified(table, context.catalog()), when.sql());
    String stored =
        context.deparser().stored(new Definition(table, Definition.Kind.TRIGGER, 0, query));
    Trees.forEach(
        when.node(),
        node -> {
          if (node instanceof Expr.ColumnRef name) {
            requireReadable(name.parts());
          } else if (node instanceof Expr.Star star) {
            requireReadable(star.qualifier());
          }
        });
    return stored;
  }

  /// @param name OLD or NEW, and the column unless the whole row is read
  private void requireReadable(List<String> name) {
    boolean isNew = name.getFirst().equals("new");
    if (!create.forEachRow()) {
      throw invalid("statement trigger's WHEN condition cannot reference column values");
    }
    if (has(isNew ? Event.DELETE : Event.INSERT)) {
      throw invalid(
          isNew
              ? "DELETE trigger's WHEN condition cannot reference NEW values"
              : "INSERT trigger's WHEN condition cannot reference OLD values");
    }
    if (isNew
        && create.time() == Time.BEFORE
        && name.getLast().equals("tableoid")
        && table.column("tableoid").isEmpty()) {
      throw unsupported("BEFORE trigger's WHEN condition cannot reference NEW system columns");
    }
    if (isNew
        && create.time() == Time.BEFORE
        && table.visibleColumns().stream()
            .anyMatch(
                it -> it.isGenerated() && (name.size() == 1 || it.name().equals(name.get(1))))) {
      throw invalid("BEFORE trigger's WHEN condition cannot reference NEW generated columns");
    }
  }

  private @Nullable Trigger replaced() {
    Trigger present = table.triggers().named(create.name()).orElse(null);
    if (present != null && !create.orReplace()) {
      throw Triggers.duplicate(table, create.name());
    }
    TableDescriptor parent = PartitionTree.parent(context.catalog(), table);
    if (present != null && parent != null && PartitionTree.original(parent, present).isPresent()) {
      throw new SqlException(
          SqlState.DUPLICATE_OBJECT,
          "trigger \"%s\" for relation \"%s\" is an internal or a child trigger"
              .formatted(create.name(), table.name()));
    }
    if (present != null && present.constraint() != null) {
      throw new SqlException(
          SqlState.DUPLICATE_OBJECT,
          "trigger \"%s\" for relation \"%s\" is a constraint trigger"
              .formatted(create.name(), table.name()));
    }
    return present;
  }

  private List<Integer> columns() {
    List<Integer> ids = new ArrayList<>();
    for (SqlIdentifier name : create.columns()) {
      int id = DdlContext.column(table, name).id();
      if (ids.contains(id)) {
        throw new SqlException(
            SqlState.DUPLICATE_COLUMN,
            "column \"" + name.getSimple() + "\" specified more than once");
      }
      ids.add(id);
    }
    return ids;
  }

  private Trigger.@Nullable Constraint constraint() {
    ForeignKey.Timing timing = create.timing();
    SqlIdentifier from = create.referenced();
    if (timing == null) {
      return null;
    }
    if (from == null) {
      return new Trigger.Constraint(timing, 0);
    }
    TableDescriptor referenced = Triggers.table(from, context);
    context.requirePrivilege("trigger", referenced);
    return new Trigger.Constraint(timing, referenced.id());
  }

  private boolean has(Event event) {
    return create.events().contains(event);
  }

  private SqlException wrongKind(String detail) {
    return new SqlException(
            SqlState.WRONG_OBJECT_TYPE, "\"" + table.name() + "\" is a " + table.kindName())
        .withDetail(detail);
  }

  private static SqlException invalid(String message) {
    return new SqlException(SqlState.INVALID_OBJECT_DEFINITION, message);
  }

  private static SqlException unsupported(String message) {
    return new SqlException(SqlState.FEATURE_NOT_SUPPORTED, message);
  }
}
