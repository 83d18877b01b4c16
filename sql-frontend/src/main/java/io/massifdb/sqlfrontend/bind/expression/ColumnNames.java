package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.bind.scope.Attribute;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.Namespace;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/// Resolves the names of columns and of whole rows, from the innermost scope outwards.
public final class ColumnNames {
  /// PostgreSQL 16 reserved this word. Here a column or a variable of that name comes first.
  private static final String SYSTEM_USER = "system_user";

  private final Scope scope;
  private final Binding binding;

  public ColumnNames(Scope scope) {
    this.scope = scope;
    this.binding = scope.binding();
  }

  public @Nullable Attribute find(Expr.ColumnRef name) {
    if (name.parts().size() == 1 && systemOwner(name) != null) {
      return null;
    }
    Attribute found = find(name, false);
    return found != null
            || !hasLastResort()
            || isWholeRow(name)
            || new VariableNames(scope).has(name)
        ? found
        : find(name, true);
  }

  private @Nullable Attribute find(Expr.ColumnRef name, boolean lastResort) {
    List<String> parts = name.parts();
    if (parts.size() > 1) {
      Found found = entry(parts.subList(0, parts.size() - 1), name.position(), lastResort);
      return found == null
          ? null
          : only(found.names.find(found.entry.attributes(), parts.getLast()), name);
    }
    for (Scope around = scope; around != null; around = around.parent()) {
      if (around.names().isLastResort() && !lastResort) {
        continue;
      }
      Attribute found = only(around.names().find(around.names().columns(), parts.getLast()), name);
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  private boolean hasLastResort() {
    for (Scope around = scope; around != null; around = around.parent()) {
      if (around.names().isLastResort()) {
        return true;
      }
    }
    return false;
  }

  private static @Nullable Attribute only(List<Attribute> found, Expr.ColumnRef name) {
    if (found.size() > 1) {
      throw ambiguous(name);
    }
    return found.isEmpty() ? null : found.getFirst();
  }

  static SqlException ambiguous(Expr.ColumnRef name) {
    return Errors.at(
        name.position(),
        SqlState.AMBIGUOUS_COLUMN,
        "column reference \"" + name.parts().getLast() + "\" is ambiguous");
  }

  Value value(Expr.ColumnRef name) {
    int position = name.position();
    Value variable = new VariableNames(scope).find(name.parts(), position, () -> isColumn(name));
    if (variable != null) {
      new VariableNames(scope).note(name, name.parts(), false);
      return variable;
    }
    if (name.parts().equals(List.of(SYSTEM_USER))
        && (scope.clause() == Clause.DEFAULT || !isColumn(name))) {
      Expr call = Expr.Call.of(SYSTEM_USER, List.of(), position);
      binding.resolutions().noteMeaning(name, call);
      return new ExpressionBinder(scope).bind(call);
    }
    if (scope.clause() == Clause.DEFAULT) {
      throw Errors.at(
          position,
          SqlState.FEATURE_NOT_SUPPORTED,
          "cannot use column reference in DEFAULT expression");
    }
    Attribute attribute = find(name);
    if (attribute != null) {
      Value column = Value.of(attribute.read(position));
      binding.resolutions().noteColumns(name, List.of(attribute));
      return column;
    }
    List<String> qualifier = name.parts().subList(0, name.parts().size() - 1);
    String last = name.parts().getLast();
    RangeEntry table = systemOwner(name);
    if (table != null) {
      return new SystemColumns(name, scope).of(table);
    }
    Value hidden = qualifier.isEmpty() ? null : hiddenColumn(qualifier, last, position);
    if (hidden != null) {
      return hidden;
    }
    if (qualifier.isEmpty()) {
      Found row = entry(name.parts(), position);
      if (row != null) {
        return wholeRow(row.entry, name);
      }
      throw Errors.at(
          position, SqlState.UNDEFINED_COLUMN, "column \"" + last + "\" does not exist");
    }
    String owner = required(qualifier, position).name();
    Value computed = ComputedColumns.find(name, scope);
    if (computed != null) {
      return computed;
    }
    throw Errors.at(
        position, SqlState.UNDEFINED_COLUMN, "column " + owner + "." + last + " does not exist");
  }

  /// The server's own statements name the hidden parts of a storage key by id, which no client can.
  private @Nullable Value hiddenColumn(List<String> qualifier, String name, int position) {
    RangeEntry entry = StoredText.isOwnColumn(name) ? required(qualifier, position) : null;
    TableDescriptor table = entry == null ? null : entry.table();
    if (entry == null || table == null) {
      return null;
    }
    return table
        .findColumn(StoredText.columnId(name))
        .filter(ColumnDescriptor::hidden)
        .map(it -> Value.of(entry.columns().get(table.publicColumns().indexOf(it)).read(position)))
        .orElse(null);
  }

  private boolean isColumn(Expr.ColumnRef name) {
    return find(name) != null || systemOwner(name) != null || isWholeRow(name);
  }

  private boolean isWholeRow(Expr.ColumnRef name) {
    return name.parts().size() == 1 && entry(name.parts(), name.position(), false) != null;
  }

  private @Nullable Value rowVariable(Expr.Star star) {
    List<String> name = star.qualifier();
    Value variable =
        name.isEmpty() ? null : new VariableNames(scope).find(name, star.position(), () -> false);
    return variable == null
            || !variable.type().hasFields()
            || entry(name, star.position(), false) != null
        ? null
        : variable;
  }

  public List<Attribute> star(Expr.Star star) {
    Value variable = rowVariable(star);
    if (variable != null) {
      new VariableNames(scope).note(star, star.qualifier(), true);
      return new VariableNames(scope).fields(variable);
    }
    if (star.qualifier().isEmpty() && scope.names().entries().isEmpty()) {
      throw Errors.at(
          star.position(), SqlState.SYNTAX_ERROR, "SELECT * with no tables specified is not valid");
    }
    List<Attribute> all =
        star.qualifier().isEmpty()
            ? scope.names().columns()
            : required(star.qualifier(), star.position()).attributes();
    List<Attribute> shown = all.stream().filter(Attribute::inStar).toList();
    binding.resolutions().noteColumns(star, shown);
    return shown;
  }

  /// `t.*` as one value.
  Value wholeRow(Expr.Star star) {
    Value variable = rowVariable(star);
    if (variable != null) {
      new VariableNames(scope).note(star, star.qualifier(), false);
      return variable;
    }
    return wholeRow(required(star.qualifier(), star.position()), star);
  }

  private Value wholeRow(RangeEntry entry, Expr name) {
    binding.resolutions().noteEntry(name, entry);
    int position = name.position();
    if (entry.scalar()) {
      return Value.of(entry.attributes().getFirst().read(position));
    }
    List<Value> fields = new ArrayList<>();
    List<RowType.Field> described = new ArrayList<>();
    for (Attribute attribute : entry.attributes()) {
      if (entry.table() != null && attribute.origin() == null && !attribute.inStar()) {
        continue; // The `xmax` of RETURNING is no field of the row.
      }
      fields.add(Value.of(attribute.read(position)));
      described.add(new RowType.Field(entry.nameOf(attribute), fields.getLast().type()));
    }
    RowType type = RowType.of(described);
    TableDescriptor table = entry.table();
    if (table != null && CatalogTypes.rowType(table).fields().equals(described)) {
      type = CatalogTypes.rowType(table);
    }
    Value row = new RowValues(binding).of(type, fields);
    return new Value(orNull(row.rex(), entry, position), row.type(), null, fields);
  }

  /// NULL where an outer join found no row of the entry. A system table needs no marker, because
  /// none has a row of nothing but NULL.
  RexNode orNull(RexNode value, RangeEntry entry, int position) {
    if (entry.columns().isEmpty() || !entry.columns().getFirst().isPadded()) {
      return value;
    }
    Column marker = entry.marker() != null ? entry.marker() : entry.columns().getFirst().marker();
    List<RexNode> missing = new ArrayList<>();
    for (Column column : marker == null ? entry.columns() : List.of(marker)) {
      missing.add(binding.test(SqlStdOperatorTable.IS_NULL, column.read(position)));
    }
    SqlType type = TypeFactory.sqlType(value.getType());
    return binding.call(
        type,
        SqlStdOperatorTable.CASE,
        List.of(new Comparisons(binding).and(missing), binding.nullOf(type), value));
  }

  /// Returns the table whose system column the name can mean, or null.
  private @Nullable RangeEntry systemOwner(Expr.ColumnRef name) {
    List<String> parts = name.parts();
    if (!SystemColumns.includes(name)) {
      return null;
    }
    if (parts.size() == 1) {
      return new SystemColumns(name, scope).owner();
    }
    List<String> qualifier = parts.subList(0, parts.size() - 1);
    Found found = entry(qualifier, name.position(), !new VariableNames(scope).has(name));
    return found != null && SystemColumns.hasThem(found.entry) ? found.entry : null;
  }

  private record Found(Namespace names, RangeEntry entry) {}

  private @Nullable Found entry(List<String> name, int position) {
    Found found = entry(name, position, false);
    return found != null ? found : entry(name, position, true);
  }

  private @Nullable Found entry(List<String> name, int position, boolean lastResort) {
    BindContext context = binding.context();
    List<String> parts =
        name.size() < 3
            ? name
            : Errors.withPosition(
                position,
                () -> CatalogNames.withoutDatabase(name, context.catalog(), context.databaseId()));
    for (Scope around = scope; around != null; around = around.parent()) {
      if (around.names().isLastResort() && !lastResort) {
        continue;
      }
      RangeEntry found = null;
      for (RangeEntry entry : around.names().entries()) {
        if (answers(entry, parts)) {
          if (found != null) {
            throw Errors.at(
                position,
                new SqlState("42P09"),
                "table reference \"" + parts.getLast() + "\" is ambiguous");
          }
          found = entry;
        }
      }
      if (found != null) {
        return new Found(around.names(), found);
      }
    }
    return null;
  }

  private boolean answers(RangeEntry entry, List<String> name) {
    if (name.getLast().equals(StoredText.OUTER_ROW)) {
      return entry.item() == null;
    }
    if (name.getLast().equals(StoredText.OWN_ROW)) {
      return entry.relation() != null;
    }
    RangeEntry.Stored relation = entry.relation();
    return entry.answersTo(name.getLast())
        && (name.size() == 1
            || (relation != null
                && relation
                    .schema()
                    .equals(CatalogNames.schema(name.getFirst(), binding.context().searchPath()))));
  }

  private RangeEntry required(List<String> name, int position) {
    Found found = entry(name, position);
    if (found != null) {
      return found.entry;
    }
    boolean outOfSight = false;
    for (Scope around = scope; around != null; around = around.parent()) {
      for (RangeEntry entry : around.level().entries()) {
        TableDescriptor table = entry.table();
        outOfSight |=
            entry.name().equals(name.getLast())
                || (table != null && table.name().equals(name.getLast()));
      }
    }
    throw Errors.at(
        position,
        SqlState.UNDEFINED_TABLE,
        (outOfSight ? "invalid reference to" : "missing")
            + " FROM-clause entry for table \""
            + name.getLast()
            + "\"");
  }
}
