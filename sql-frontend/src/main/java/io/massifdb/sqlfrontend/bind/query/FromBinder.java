package io.massifdb.sqlfrontend.bind.query;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.bind.result.BoundQuery;
import io.massifdb.sqlfrontend.bind.scope.Attribute;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.Namespace;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.tree.FromItem;
import java.util.List;
import org.apache.calcite.rel.core.JoinRelType;
import org.jspecify.annotations.Nullable;

/// Binds a FROM clause. A LATERAL item or a function sees the items to its left; any other item
/// sees nothing of this query.
public final class FromBinder {
  /// Messages and printed definitions call a sub-query without an alias by this name.
  private static final String UNNAMED = "unnamed_subquery";

  private final Scope scope;
  private final RowLocks locks;

  /// @param scope of the query, which sees nothing of its FROM yet
  public FromBinder(Scope scope) {
    this(scope, RowLocks.NONE);
  }

  FromBinder(Scope scope, RowLocks locks) {
    this.scope = scope;
    this.locks = locks;
  }

  /// @param first a source that precedes the items, such as the target of UPDATE
  public Source bind(@Nullable Source first, List<FromItem> items) {
    Source all = first;
    for (FromItem item : items) {
      Source next = item(item, all == null ? Namespace.EMPTY : all.names(), locks);
      all =
          all == null
              ? next
              : new Source(
                  all.rows().lateral(next.rows(), JoinRelType.INNER),
                  all.names().plus(next.names()));
    }
    return all == null ? new Source(Rows.one(scope), Namespace.EMPTY) : all;
  }

  /// @param left the names that a LATERAL item sees
  private Source item(FromItem item, Namespace left, RowLocks around) {
    return switch (item) {
      case FromItem.Table table ->
          new TableSamples(scope).of(table, new Relations(scope).bind(table, around));
      case FromItem.Derived derived -> derived(derived, left, around);
      case FromItem.Functions functions -> new FromFunctions(scope.seeing(left)).bind(functions);
      case FromItem.Join join -> join(join, left, around);
    };
  }

  private Source derived(FromItem.Derived derived, Namespace left, RowLocks around) {
    FromItem.Alias alias = derived.alias();
    Scope outer = derived.lateral() ? scope.seeing(left) : scope;
    String name = alias == null ? UNNAMED : alias.name();
    RowLocks inside = alias == null ? around.belowUnnamed() : around.below(name);
    OpenQuery open = QueryBinder.bind(derived.query(), outer, inside, Ctes.Steps.NONE);
    BoundQuery query = open.finish();
    Rows rows = scope.rows(query.rows());
    inside.noteQuery(open, rows, scope);
    RangeEntry entry = RangeEntry.of(name, derived, query.columns(), rows.columns());
    return Source.of(rows, entry.renamed(withoutTypes(derived)), scope);
  }

  static FromItem.@Nullable Alias withoutTypes(FromItem item) {
    FromItem.Alias alias = item.alias();
    if (alias != null && !alias.types().isEmpty()) {
      throw Errors.at(
          item.position(),
          SqlState.SYNTAX_ERROR,
          "a column definition list is only allowed for functions returning \"record\"");
    }
    return alias;
  }

  private Source join(FromItem.Join join, Namespace before, RowLocks around) {
    FromItem.Alias alias = withoutTypes(join);
    RowLocks inside = alias == null ? around : around.below(alias.name());
    Source left = item(join.left(), before, inside);
    Source right = item(join.right(), before.beside(left.names()), inside);
    Source joined = new Joins(scope, before).bind(join, left, right);
    if (alias == null) {
      return new Source(joined.rows(), joined.names().withColumns(joined.names().columns()));
    }
    List<Attribute> columns =
        joined.names().columns().stream()
            .filter(it -> !StoredText.isReference(it.name()))
            .map(it -> it.named(it.name(), join))
            .toList();
    RangeEntry entry = RangeEntry.of(alias.name(), join, columns, joined.rows().columns(), null);
    return Source.of(joined.rows(), entry.renamed(alias), scope);
  }
}
