package io.massifdb.sqlfrontend.bind.query;

import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.name.CatalogRoutines;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.function.tablefunc.TableFunctions;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.algebra.SharedScan;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.bind.expression.ArrayValues;
import io.massifdb.sqlfrontend.bind.expression.ExpressionBinder;
import io.massifdb.sqlfrontend.bind.expression.JsonTableCall;
import io.massifdb.sqlfrontend.bind.expression.ResultColumns;
import io.massifdb.sqlfrontend.bind.expression.RowValues;
import io.massifdb.sqlfrontend.bind.result.Heading;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.ExpressionSummary;
import io.massifdb.sqlfrontend.bind.scope.QueryLevel;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.FromItem;
import io.massifdb.sqlfrontend.tree.JsonSyntax;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/// Functions in FROM. One that returns no set gives one row, and a row as a result gives a column
/// for each field.
final class FromFunctions {
  /// One function.
  ///
  /// @param set null when it returns none, and `value` is its result
  /// @param routine null for a built-in function
  /// @param column the name that the function gives its one column, if any
  private record Called(
      String name,
      @Nullable String column,
      Value value,
      QueryLevel.@Nullable SetUse set,
      @Nullable RoutineDescriptor routine) {}

  private final Scope scope;
  private final Binding binding;

  /// @param scope includes the FROM items to the left
  FromFunctions(Scope scope) {
    this.scope = scope;
    this.binding = scope.binding();
  }

  Source bind(FromItem.Functions item) {
    JsonSyntax.Table table = JsonSyntax.Table.of(item);
    if (table != null) {
      return jsonTable(item, table);
    }
    List<Called> calls = new ArrayList<>();
    for (int i = 0; i < item.calls().size(); i++) {
      Expr call = item.calls().get(i);
      FromItem.Alias own = item.definitions().get(i);
      FromItem.Alias declared = item.calls().size() == 1 && own == null ? item.alias() : null;
      if (declared != null && !declared.types().isEmpty() && returnsItsArgument(call)) {
        calls.add(matching(call(call), declared, item));
        continue;
      }
      separate(own == null ? defined(call, item) : definedAlone(call, own, item))
          .forEach(each -> calls.add(call(each)));
    }
    FromItem.Alias alias = item.alias();
    String name = alias == null ? calls.getFirst().name() : alias.name();
    List<Column> columns = new ArrayList<>();
    for (Called call : calls) {
      addColumns(call, calls.size() == 1 ? name : call.name(), columns);
    }
    if (item.ordinality()) {
      columns.add(scope.column("ordinality", binding.types().type(SqlType.INT8, false)));
    }
    Rows rows = keptForOuterRows(rows(calls, columns, item.ordinality()), name);
    RangeEntry entry = entry(name, item, columns);
    boolean scalar = columns.size() == 1 && calls.getFirst().value().type().row() == null;
    return Source.of(rows, scalar ? entry.asScalar() : entry, scope);
  }

  private static RangeEntry entry(String name, FromItem item, List<Column> columns) {
    List<Heading> headings =
        Each.map(columns, it -> new Heading(it.name(), TypeFactory.sqlType(it.type()), null));
    return RangeEntry.of(name, item, headings, columns).renamed(item.alias());
  }

  private Source jsonTable(FromItem.Functions item, JsonSyntax.Table table) {
    Expr.Call call = (Expr.Call) item.calls().getFirst();
    JsonTableCall.Bound bound = new JsonTableCall(scope.in(Clause.FROM_FUNCTION)).bind(call, table);
    if (!scope.level().sets().isEmpty()) {
      throw nestedSet(call);
    }
    FromItem.Alias alias = FromBinder.withoutTypes(item);
    Rows rows =
        SetExpansion.scan(null, bound.set(), bound.fields(), false, scope)
            .compute(bound.values(), bound.columns());
    String name = alias == null ? call.simpleName() : alias.name();
    return Source.of(rows, entry(name, item, bound.columns()), scope);
  }

  private static SqlException nestedSet(Expr call) {
    return Errors.at(
        call.position(),
        SqlState.FEATURE_NOT_SUPPORTED,
        "set-returning functions must appear at top level of FROM");
  }

  /// A sub-query runs for each outer row, but PostgreSQL calls a function in its FROM again only if
  /// the arguments read that row.
  private Rows keptForOuterRows(Rows rows, String name) {
    for (Scope around = scope.parent(); around != null; around = around.parent()) {
      if (!around.names().entries().isEmpty()) {
        ExpressionSummary contents = ExpressionSummary.of(rows.node());
        return contents.isVolatile() && contents.isClosed()
            ? rows.over(
                new SharedScan(new SharedScan.Query(binding.newId(), name, rows.node(), true)))
            : rows;
      }
    }
    return rows;
  }

  /// `json_to_record(j) AS t(a int)` is `json_populate_record(NULL::(a int), j)`.
  private Expr defined(Expr function, FromItem.Functions item) {
    FromItem.Alias alias = item.alias();
    if (alias == null
        || alias.types().isEmpty()
        || !(function instanceof Expr.Call call)
        || !takesDefinition(call)) {
      var _ = FromBinder.withoutTypes(item);
      return function;
    }
    return defined(call, alias, item);
  }

  private Expr definedAlone(Expr function, FromItem.Alias columns, FromItem.Functions item) {
    FromItem.Alias alias = item.alias();
    if (alias != null && !alias.types().isEmpty()) {
      throw Errors.at(
          item.position(),
          SqlState.SYNTAX_ERROR,
          "multiple column definition lists are not allowed for the same function");
    }
    if (!(function instanceof Expr.Call call) || !takesDefinition(call)) {
      throw Errors.at(
          function.position(),
          SqlState.SYNTAX_ERROR,
          "a column definition list is only allowed for functions returning \"record\"");
    }
    // Other builds of this format version could not parse the stored text.
    if (binding.resolutions().areKept()) {
      throw Errors.at(
          function.position(),
          SqlState.FEATURE_NOT_SUPPORTED,
          "a column definition list within ROWS FROM is not supported in a stored definition");
    }
    return defined(call, columns, item);
  }

  private Expr defined(Expr.Call call, FromItem.Alias alias, FromItem.Functions item) {
    List<RowType.Field> fields = new ArrayList<>();
    alias
        .columns()
        .forEach(it -> fields.add(new RowType.Field(it, alias.types().get(fields.size()))));
    if (isRoutine(call) || TableFunctions.needsColumns(call.simpleName())) {
      binding.routines().noteDefinition(call, RowType.of(fields));
      return call;
    }
    // The printer of stored definitions would find no type for the NULL, which nobody binds.
    if (populatesRecord(call) && binding.resolutions().areKept()) {
      throw Errors.at(
          call.position(),
          SqlState.FEATURE_NOT_SUPPORTED,
          call.simpleName() + " of NULL::record is not supported in a stored definition");
    }
    Expr none = new Expr.Literal(Expr.Literal.Kind.NULL, "null", 0);
    return Expr.Call.of(
        call.simpleName().replace("_to_record", "_populate_record"),
        List.of(
            new Expr.Cast(none, SqlType.row(RowType.of(fields)), item.position()),
            call.arguments().getLast()),
        call.position());
  }

  /// Whether the result has the fields of an argument, so that a column definition list only names
  /// them. A stored definition cannot have that, because earlier releases would not bind it.
  private boolean returnsItsArgument(Expr function) {
    return function instanceof Expr.Call call
        && call.simpleName().matches("coalesce|jsonb?_populate_record(set)?")
        && !takesDefinition(call)
        && !binding.resolutions().areKept();
  }

  private Called matching(Called call, FromItem.Alias declared, FromItem.Functions item) {
    RowType row = call.value().type().row();
    if (row == null || row.isNamed()) {
      var _ = FromBinder.withoutTypes(item);
    } else if (!Each.map(row.types(), SqlType::catalogOid)
        .equals(
            Each.map(declared.types(), it -> scope.resolve(it, item.position()).catalogOid()))) {
      throw Errors.at(
          item.position(),
          SqlState.DATATYPE_MISMATCH,
          "function return row and query-specified return row do not match");
    }
    return call;
  }

  private boolean takesDefinition(Expr.Call call) {
    return isRoutine(call)
        || TableFunctions.needsColumns(call.simpleName())
        || populatesRecord(call)
        || (call.simpleName().contains("_to_record") && call.arguments().size() == 1);
  }

  /// `json_populate_record(NULL::record, j)` is `json_to_record(j)`.
  private static boolean populatesRecord(Expr.Call call) {
    return call.simpleName().matches("jsonb?_populate_record(set)?")
        && call.arguments().size() == 2
        && call.arguments().getFirst() instanceof Expr.Cast cast
        && cast.type().equals(SqlType.RECORD)
        && cast.operand() instanceof Expr.Literal literal
        && literal.kind() == Expr.Literal.Kind.NULL;
  }

  private boolean isRoutine(Expr.Call call) {
    BindContext context = binding.context();
    return !call.has(Expr.Call.Flag.BUILT_IN)
        && !CatalogRoutines.visible(
                call.name(), context.catalog(), context.databaseId(), context.searchPath())
            .isEmpty();
  }

  /// `unnest(a, b)` is `ROWS FROM (unnest(a), unnest(b))`.
  private static List<Expr> separate(Expr function) {
    return function instanceof Expr.Call call
            && call.simpleName().equals("unnest")
            && call.arguments().size() > 1
        ? call.arguments().stream()
            .<Expr>map(array -> Expr.Call.of("unnest", List.of(array), call.position()))
            .toList()
        : List.of(function);
  }

  private Called call(Expr call) {
    Map<QueryLevel.SetUse, Column> sets = scope.level().sets();
    ExpressionBinder expressions = new ExpressionBinder(scope.in(Clause.FROM_FUNCTION));
    Value value = expressions.bind(call);
    QueryLevel.SetUse set = sets.isEmpty() ? null : sets.keySet().iterator().next();
    if (sets.size() > 1 || (set != null && Column.referenceIn(value.rex()) == null)) {
      throw nestedSet(call);
    }
    sets.clear();
    if (value.type().kind() == TypeKind.RECORD && value.type().row() == null) {
      throw Errors.at(
          call.position(),
          SqlState.SYNTAX_ERROR,
          "a column definition list is required for functions returning \"record\"");
    }
    RoutineDescriptor routine = binding.routines().called(call);
    if (routine == null) {
      return new Called(
          TargetNames.of(call), ResultColumns.single(TargetNames.of(call)), value, set, null);
    }
    String output = routine.outputs().isEmpty() ? "" : routine.outputs().getFirst().name();
    return new Called(routine.name(), output.isEmpty() ? null : output, value, set, routine);
  }

  private void addColumns(Called call, String name, List<Column> columns) {
    SqlType type = call.value().type();
    RowType row = type.row();
    List<RowType.Field> fields =
        row != null
            ? row.fields()
            : List.of(new RowType.Field(Objects.requireNonNullElse(call.column(), name), type));
    for (RowType.Field field : fields) {
      Column column = scope.column(field.name(), binding.types().type(field.type(), true));
      column.collate(
          row == null
              ? binding.codePointCollations().of(List.of(call.value()))
              : new RowValues(binding).codePointCollation(row, field));
      columns.add(column);
    }
  }

  private Rows rows(List<Called> calls, List<Column> columns, boolean ordinality) {
    Called first = calls.getFirst();
    if (calls.size() == 1 && !ordinality && first.set() != null && first.routine() != null) {
      Rows inlined = new SetInlining(scope, first.routine(), first.set()).rows(columns);
      if (inlined != null) {
        return inlined;
      }
    }
    if (Each.any(calls, it -> it.routine() != null && it.set() != null)) {
      binding.noteRoutine();
    }
    if (calls.size() == 1 && first.set() != null) {
      return SetExpansion.scan(null, first.set(), columns, ordinality, scope);
    }
    List<Column> whole = new ArrayList<>();
    calls.forEach(
        it -> whole.add(scope.column(it.name(), binding.types().type(it.value().type(), true))));
    List<RexNode> values = new ArrayList<>();
    for (Column column : whole) {
      Value value = Value.of(column.read());
      List<Value> parts =
          value.type().row() == null ? List.of(value) : new RowValues(binding).fields(value);
      parts.forEach(part -> values.add(part.rex()));
    }
    if (calls.size() == 1) {
      if (ordinality) {
        values.add(binding.integer(1, SqlType.INT8));
      }
      return Rows.one(scope).compute(List.of(first.value().rex()), whole).compute(values, columns);
    }
    if (ordinality) {
      whole.add(columns.getLast());
      values.add(columns.getLast().read());
    }
    List<RexNode> arrays = new ArrayList<>();
    for (Called call : calls) {
      arrays.add(
          call.set() == null
              ? ArrayValues.of(List.of(call.value()), binding)
              : SetExpansion.asArray(call.set(), scope));
    }
    return SetExpansion.scan(null, SetExpansion.sideBySide(arrays), whole, ordinality, scope)
        .compute(values, columns);
  }
}
