package io.massifdb.sqlfrontend.tree;

import io.massifdb.expression.type.SqlType;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An item of a FROM clause.
public sealed interface FromItem extends Node {
  @Nullable Alias alias();

  /// @param columns may be fewer than the item has
  /// @param types of a column definition list; else empty
  record Alias(String name, List<String> columns, List<SqlType> types) {}

  /// TABLESAMPLE.
  ///
  /// @param seed that of REPEATABLE
  record Sample(List<String> method, List<Expr> arguments, @Nullable Expr seed, int position) {}

  /// A table, a view or a CTE.
  ///
  /// @param only without the rows of partitions
  /// @param asOf the time at which this one table is read; null for the statement's own
  record Table(
      List<String> name,
      @Nullable Alias alias,
      int position,
      boolean only,
      @Nullable AsOf asOf,
      @Nullable Sample sample)
      implements FromItem {
    public Table(List<String> name, @Nullable Alias alias, int position, boolean only) {
      this(name, alias, position, only, null, null);
    }

    public Table(List<String> name, @Nullable Alias alias, int position) {
      this(name, alias, position, false);
    }
  }

  /// A sub-query or VALUES.
  record Derived(QueryExpr query, boolean lateral, @Nullable Alias alias, int position)
      implements FromItem {}

  /// One function, or those of ROWS FROM.
  ///
  /// @param definitions the column definition lists within ROWS FROM, by the places of their calls
  record Functions(
      List<Expr> calls,
      Map<Integer, Alias> definitions,
      boolean ordinality,
      @Nullable Alias alias,
      int position)
      implements FromItem {
    public Functions(List<Expr> calls, boolean ordinality, @Nullable Alias alias, int position) {
      this(calls, Map.of(), ordinality, alias, position);
    }

    public Functions withDefinitions(Map<Integer, Alias> lists) {
      return new Functions(calls, Map.copyOf(lists), ordinality, alias, position);
    }
  }

  /// A CROSS JOIN is an inner one without a condition.
  ///
  /// @param usingAlias the name of `USING (…) AS name`, which has only the merged columns
  record Join(
      Kind kind,
      FromItem left,
      FromItem right,
      boolean natural,
      List<String> using,
      @Nullable String usingAlias,
      @Nullable Expr on,
      @Nullable Alias alias,
      int position)
      implements FromItem {
    public enum Kind {
      INNER,
      LEFT,
      RIGHT,
      FULL
    }

    public Join withAlias(Alias other) {
      return new Join(kind, left, right, natural, using, usingAlias, on, other, position);
    }
  }
}
