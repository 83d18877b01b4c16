package io.massifdb.sqlfrontend.bind.dml;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.bind.expression.ColumnNames;
import io.massifdb.sqlfrontend.bind.expression.ExpressionBinder;
import io.massifdb.sqlfrontend.bind.query.Calls;
import io.massifdb.sqlfrontend.bind.query.Relations;
import io.massifdb.sqlfrontend.bind.result.Heading;
import io.massifdb.sqlfrontend.bind.scope.AccessLog;
import io.massifdb.sqlfrontend.bind.scope.Attribute;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.Namespace;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.FromItem;
import io.massifdb.sqlfrontend.tree.QueryBody;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import io.massifdb.sqlfrontend.tree.Target;
import io.massifdb.sqlfrontend.tree.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/// An automatically updatable view: it selects from one relation, without grouping, LIMIT or
/// OFFSET.
///
/// @param access records the privileges needed to change the view
/// @param checked whether new rows must satisfy its condition
public record SimpleView(
    TableDescriptor descriptor,
    QueryBody.Select select,
    FromItem.Table base,
    AccessLog access,
    boolean checked) {

  /// @param verb as an error names it: `insert into`
  static SimpleView of(
      TableDescriptor view,
      String verb,
      AccessLog access,
      boolean checked,
      CatalogSnapshot catalog) {
    QueryBody.Select select = plainSelect(view, catalog);
    if (select == null) {
      throw notUpdatable(view, verb);
    }
    return new SimpleView(view, select, (FromItem.Table) select.from().getFirst(), access, checked);
  }

  /// Whether rows can be changed through the view without a trigger.
  public static boolean isUpdatable(TableDescriptor view, CatalogSnapshot catalog) {
    return plainSelect(view, catalog) != null;
  }

  /// The name of the one relation below the view; null unless the view [#isUpdatable].
  public static @Nullable List<String> baseName(TableDescriptor view, CatalogSnapshot catalog) {
    QueryBody.Select select = plainSelect(view, catalog);
    return select == null ? null : ((FromItem.Table) select.from().getFirst()).name();
  }

  private static QueryBody.@Nullable Select plainSelect(
      TableDescriptor view, CatalogSnapshot catalog) {
    QueryExpr query = Relations.definition(view);
    if (query.with() == null
        && query.limit() == null
        && query.offset() == null
        && query.body() instanceof QueryBody.Select select
        && isPlain(select)
        && select.from().size() == 1
        && select.from().getFirst() instanceof FromItem.Table base
        && base.sample() == null
        && select.targets().stream().allMatch(it -> keepsRows(it.value(), base, catalog))
        && query.order().stream().allMatch(it -> keepsRows(it.key(), base, catalog))) {
      return select;
    }
    return null;
  }

  static SqlException notUpdatable(TableDescriptor view, String verb) {
    return new SqlException(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        "cannot " + verb + " view \"" + view.name() + "\"",
        "Views that do not select from a single table or view are not automatically updatable.",
        null);
  }

  private static boolean isPlain(QueryBody.Select select) {
    return !select.distinct()
        && select.distinctOn().isEmpty()
        && select.groupBy().isEmpty()
        && select.having() == null;
  }

  /// Whether a query with this expression still has one row for each row of its relation.
  private static boolean keepsRows(Expr value, FromItem.Table base, CatalogSnapshot catalog) {
    if (value instanceof Expr.AllFields
        || Calls.anyIn(value, call -> !Calls.isScalar(call) || !isScalarRoutine(call, catalog))) {
      return false;
    }
    // An aggregate in a sub-query groups the view if it reads only the view's own relation.
    String name = nameOf(base);
    return !Trees.any(
        value,
        it ->
            it instanceof Expr.Call call
                && isAggregate(call, catalog)
                && readsOnly(call, name)
                && !isShadowed(name, call, value));
  }

  /// Whether a sub-query around the call has a table of that name itself.
  @SuppressWarnings("ReferenceEquality") // An equal call may stand in another sub-query.
  private static boolean isShadowed(String name, Expr.Call call, Expr value) {
    return Trees.any(
        value,
        it ->
            (it instanceof QueryExpr query ? query.body() : it) instanceof QueryBody.Select select
                && Each.any(select.from(), item -> hasTable(item, name))
                && Trees.any(it, part -> part == call));
  }

  private static boolean hasTable(FromItem item, String name) {
    return item instanceof FromItem.Join join
        ? hasTable(join.left(), name) || hasTable(join.right(), name)
        : item instanceof FromItem.Table table && nameOf(table).equals(name);
  }

  private static String nameOf(FromItem.Table table) {
    FromItem.Alias alias = table.alias();
    return alias == null ? table.name().getLast() : alias.name();
  }

  private static boolean readsOnly(Expr.Call call, String relation) {
    return Trees.any(call, Expr.ColumnRef.class::isInstance)
        && !Trees.any(
            call,
            it ->
                it instanceof Expr.ColumnRef column
                    && (column.parts().size() != 2 || !column.parts().getFirst().equals(relation)));
  }

  private static boolean isAggregate(Expr.Call call, CatalogSnapshot catalog) {
    return Calls.isAggregate(call)
        || (call.over() == null
            && catalog
                .routine(StoredText.objectId(call.simpleName()))
                .filter(it -> it.kind() == RoutineDescriptor.Kind.AGGREGATE)
                .isPresent());
  }

  /// True also for a call of no routine.
  private static boolean isScalarRoutine(Expr.Call call, CatalogSnapshot catalog) {
    long id = StoredText.objectId(call.simpleName());
    return id == 0
        || catalog
            .routine(id)
            .filter(it -> it.returnsSet() || it.kind() == RoutineDescriptor.Kind.AGGREGATE)
            .isEmpty();
  }

  /// Returns the scope for the view's own expressions.
  ///
  /// @param below the row of the underlying relation
  Scope scope(RangeEntry below, Scope statement) {
    FromItem.Alias alias = base.alias();
    RangeEntry named =
        below
            .named(alias == null ? requireNonNull(below.table()).name() : alias.name())
            .namedBy(base);
    // Share the statement's query level, so that the row's columns are not outer references.
    return new Scope(
        statement.binding(),
        null,
        statement.level(),
        Namespace.of(named),
        Map.of(),
        Clause.WHERE,
        access.through(descriptor));
  }

  /// Returns, for each view column, the underlying column or the expression.
  List<Attribute> columns(Scope inside) {
    ColumnNames names = new ColumnNames(inside);
    List<Attribute> columns = new ArrayList<>();
    for (Target target : select.targets()) {
      Expr value = target.value();
      Attribute plain = value instanceof Expr.ColumnRef name ? names.find(name) : null;
      if (value instanceof Expr.Star star) {
        columns.addAll(names.star(star));
      } else if (plain != null) {
        columns.add(plain);
      } else {
        ExpressionBinder expressions = new ExpressionBinder(inside);
        columns.add(
            new Attribute(
                "",
                null,
                null,
                true,
                _ -> expressions.coercion().resolveUnknown(expressions.bind(value))));
      }
    }
    return columns;
  }

  /// The row of the view over that of the relation below.
  RangeEntry entry(Scope inside, List<Column> row, String schema) {
    List<Attribute> below = columns(inside);
    // As in a query, reading any column takes the owner's SELECT on all that the view shows.
    List<Attribute> unread = new ArrayList<>(Each.filter(below, it -> it.origin() != null));
    List<Attribute> attributes = new ArrayList<>();
    for (ColumnDescriptor column : descriptor.columns()) {
      Attribute shown = below.get(attributes.size());
      attributes.add(
          new Attribute(
              column.name(),
              null,
              new Heading.Origin(descriptor.id(), column.id()),
              true,
              position -> {
                access.reads(descriptor, column.id());
                while (!unread.isEmpty()) {
                  var _ = unread.removeLast().read(position);
                }
                return shown.read(position);
              }));
    }
    RangeEntry.Stored relation = new RangeEntry.Stored(descriptor.id(), schema, descriptor, access);
    return RangeEntry.of(descriptor.name(), null, attributes, row, relation);
  }

  /// Null when the view shows all rows.
  @Nullable RexNode condition(Scope inside) {
    Expr where = select.where();
    return where == null ? null : new ExpressionBinder(inside).condition(where, "WHERE");
  }
}
