package io.massifdb.ddl.table;

import static io.massifdb.ddl.DdlContext.last;
import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Declarations;
import io.massifdb.catalog.descriptor.Inheritance;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.column.GeneratedColumnRules;
import io.massifdb.ddl.declaration.ColumnDeclarations;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.ColumnDefinition;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Merges the columns of a new table with those of the tables that it inherits from. The parents'
/// columns come first, and columns of one name become one.
final class InheritedColumns {
  private final List<TableDescriptor> parents;
  private final Map<String, ColumnDefinition> columns = new LinkedHashMap<>();
  private final Set<String> onlyInherited = new HashSet<>();
  private final Set<String> withConflictingDefaults = new LinkedHashSet<>();
  private final List<SchemaChange.Notice> notices = new ArrayList<>();

  InheritedColumns(List<TableDescriptor> parents) {
    this.parents = parents;
  }

  /// @param statement with its LIKE clauses expanded
  Ddl.CreateTable merged(Ddl.CreateTable statement, LikeClauses likes) {
    if (parents.isEmpty()) {
      return statement;
    }
    for (TableDescriptor parent : parents) {
      parent.visibleColumns().forEach(it -> inherit(likes.inherited(parent, it)));
    }
    List<String> order = List.copyOf(columns.keySet());
    for (int i = 0; i < statement.columns().size(); i++) {
      ColumnDefinition own = statement.columns().get(i);
      declare(own, order.indexOf(last(own.name())) != i);
    }
    if (!withConflictingDefaults.isEmpty()) {
      String name = withConflictingDefaults.iterator().next();
      boolean generated = requireNonNull(columns.get(name)).filling().isGenerated();
      throw invalid(
              "column \"%s\" inherits conflicting %s"
                  .formatted(name, generated ? "generation expressions" : "default values"))
          .withHint(
              "To resolve the conflict, specify a %s explicitly."
                  .formatted(generated ? "generation expression" : "default"));
    }
    return new Ddl.CreateTable(
        statement.name(),
        statement.ifNotExists(),
        statement.temporary(),
        statement.onCommit(),
        List.copyOf(columns.values()),
        statement.constraints(),
        statement.likes(),
        statement.options());
  }

  private void inherit(ColumnDefinition column) {
    String name = last(column.name());
    ColumnDefinition earlier = columns.putIfAbsent(name, column);
    onlyInherited.add(name);
    if (earlier == null) {
      return;
    }
    notices.add(
        new SchemaChange.Notice(
            "00000", "merging multiple inherited definitions of column \"" + name + "\""));
    requireSameType("inherited column", earlier, column);
    if (earlier.filling() != column.filling()) {
      throw new SqlException(
          SqlState.DATATYPE_MISMATCH,
          "inherited column \"" + name + "\" has a generation conflict");
    }
    Statement.Expression first = earlier.defaultValue();
    Statement.Expression second = column.defaultValue();
    if (first == null) {
      columns.put(name, column);
    } else if (second != null && !first.sql().equals(second.sql())) {
      withConflictingDefaults.add(name);
    }
  }

  private void declare(ColumnDefinition own, boolean moves) {
    String name = last(own.name());
    ColumnDefinition inherited = columns.putIfAbsent(name, own);
    if (inherited == null) {
      return;
    }
    if (!onlyInherited.remove(name)) {
      throw new SqlException(
          SqlState.DUPLICATE_COLUMN, "column \"" + name + "\" specified more than once");
    }
    String merging = "merging column \"" + name + "\" with inherited definition";
    notices.add(
        moves
            ? new SchemaChange.Notice(
                "00000",
                "moving and " + merging,
                "User-specified column moved to the position of the inherited column.")
            : new SchemaChange.Notice("00000", merging));
    requireSameType("column", inherited, own);
    GeneratedColumnRules.requireInheritable(TableDefinition.column(inherited, 1), own);
    boolean overrides = own.serial() || own.defaultValue() != null;
    if (overrides) {
      withConflictingDefaults.remove(name);
    }
    ColumnDefinition filled = overrides ? own : inherited;
    columns.put(
        name,
        new ColumnDefinition(
            own.name(),
            own.type(),
            own.serial(),
            filled.filling(),
            own.sequence(),
            own.nullable(),
            filled.defaultValue(),
            own.constraints(),
            own.storage()));
  }

  private static void requireSameType(
      String what, ColumnDefinition first, ColumnDefinition second) {
    ColumnDescriptor one = TableDefinition.column(first, 1);
    ColumnDescriptor other = TableDefinition.column(second, 1);
    String column = what + " \"" + one.name() + "\"";
    if (!one.type().sqlName().equals(other.type().sqlName())) {
      throw new SqlException(SqlState.DATATYPE_MISMATCH, column + " has a type conflict")
          .withDetail(one.type().sqlName() + " versus " + other.type().sqlName());
    }
    if (!one.declaredType().equals(other.declaredType())) {
      throw one.type().isCollatable()
          ? new SqlException(SqlState.COLLATION_MISMATCH, column + " has a collation conflict")
          : new SqlException(SqlState.DATATYPE_MISMATCH, column + " has a type conflict");
    }
  }

  /// Records in the new table which columns it has not declared, and gives those their storage.
  SchemaChange finish(long tableId, SchemaChange created) {
    if (parents.isEmpty()) {
      return created;
    }
    TableDescriptor table = created.catalog().table(tableId).orElseThrow();
    Declarations own = table.declarations();
    for (TableDescriptor parent : parents) {
      table = ColumnDeclarations.like(table, parent, true, true);
    }
    for (Map.Entry<Integer, Declarations.OfColumn> each : own.columns().entrySet()) {
      table = table.declaring(it -> it.withColumn(each.getKey(), _ -> each.getValue()));
    }
    table =
        table.inheriting(_ ->
            new Inheritance(
                Each.map(parents, TableDescriptor::id),
                List.of(),
                onlyInherited,
                Set.of(),
                Set.of()));
    return created.then(new SchemaChange(created.catalog().with(table), List.copyOf(notices)));
  }

  private static SqlException invalid(String message) {
    return new SqlException(SqlState.INVALID_COLUMN_DEFINITION, message);
  }
}
