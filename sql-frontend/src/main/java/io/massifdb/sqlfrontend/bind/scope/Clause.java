package io.massifdb.sqlfrontend.bind.scope;

import io.massifdb.expression.SqlState;

/// The clause that an expression is in, which decides the kinds of call it may contain.
public enum Clause {
  SELECT("SELECT", true, true, true),
  ORDER_BY("ORDER BY", true, true, true),
  HAVING("HAVING", true, false, false),
  WINDOW("window definitions", true, false, true),
  GROUP_BY("GROUP BY", false, false, true),
  FROM_FUNCTION("functions in FROM", false, false, true),
  /// The one row of an INSERT.
  SINGLE_VALUES("VALUES", false, false, true),
  VALUES("VALUES"),
  FROM("FROM clause of their own query level"),
  SAMPLE("functions in FROM"),
  JOIN("JOIN conditions"),
  WHERE("WHERE"),
  COPY_WHERE("COPY FROM WHERE conditions"),
  FILTER("FILTER"),
  LIMIT("LIMIT"),
  OFFSET("OFFSET"),
  FRAME("window frames"),
  UPDATE("UPDATE"),
  RETURNING("RETURNING"),
  MERGE_WHEN("MERGE WHEN conditions"),
  TRIGGER_WHEN("trigger WHEN conditions"),
  POLICY("policy expressions"),
  DEFAULT("DEFAULT expressions"),
  CHECK("check constraints"),
  GENERATED("column generation expressions"),
  TTL("TTL expressions"),
  INDEX("index expressions"),
  INDEX_PREDICATE("index predicates");

  private final String description;
  private final boolean aggregates;
  private final boolean windows;
  private final boolean sets;

  Clause(String description) {
    this(description, false, false, false);
  }

  Clause(String description, boolean aggregates, boolean windows, boolean sets) {
    this.description = description;
    this.aggregates = aggregates;
    this.windows = windows;
    this.sets = sets;
  }

  /// @throws SqlException unless the clause admits a call of this kind
  public void require(Column.Kind kind, int position) {
    switch (kind) {
      case AGGREGATE -> require(aggregates, SqlState.GROUPING_ERROR, "aggregate", position);
      case WINDOW -> require(windows, Errors.WINDOWING_ERROR, "window", position);
      case SET -> require(sets, SqlState.FEATURE_NOT_SUPPORTED, "set-returning", position);
      case PLAIN -> {}
    }
  }

  private void require(boolean admitted, SqlState state, String what, int position) {
    if (!admitted) {
      throw Errors.at(position, state, what + " functions are not allowed in " + description);
    }
  }
}
