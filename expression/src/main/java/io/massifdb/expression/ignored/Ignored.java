package io.massifdb.expression.ignored;

/// Everything that is accepted without effect. `docs/sql/ignored.md` lists each reason.
public enum Ignored {
  UNLOGGED(false, "All data is logged and replicated."),
  STORAGE_PARAMETER(false, "MassifDB has no pages, TOAST or autovacuum to tune."),
  STATISTICS_OPTION(false, "ANALYZE samples all columns in the same way."),
  UNUSED_STATISTICS(false, "The planner has no use for these statistics."),
  OPERATOR_CLASS(false, "An index uses the default order of its types."),
  GRAPH_OPTION(false, "A vector index is a tree of k-means cells, not a graph."),
  ITERATIVE_SCAN(false, "A search of a vector index always goes on until it has enough rows."),
  VACUUM(false, "Old row versions are removed in the background."),
  CLUSTER(false, "Rows are always stored in primary key order."),
  CHECKPOINT(false, "A commit is durable when it returns."),
  OPERATOR_OPTION(false, "The planner takes an operator for a call of its function."),
  AGGREGATE_OPTION(false, "An aggregate is computed by its transition and final functions."),

  EXPLAIN_OPTION(false, "The plan is printed with the same details either way."),
  DATABASE_OPTION(false, "Every database is created in the same way, and gets the next oid."),
  PLANNER_SETTING(false, "The planner has no such switch."),
  TUNING_SETTING(false, "MassifDB has no such mechanism to tune."),
  DIAGNOSTIC_SETTING(false, "MassifDB has no such switch for logs, traces or statistics."),
  SYNCHRONOUS_COMMIT(false, "Every commit waits for a majority of replicas."),
  COMMENT(false, "Built-in objects and large objects have no comments."),
  LANGUAGE(false, "PL/pgSQL is built in."),
  XML(false, "MassifDB has no functions that produce XML."),

  INVALID_STATISTICS(true, "These statistics are unknown, incomplete or not valid."),
  UNSUPPORTED_VALUE(true, "MassifDB does not support this value."),
  DEFAULT_ROLE(true, "The role does not exist, or the user may not assume it.");

  private final boolean misleads;
  private final String reason;

  Ignored(boolean misleads, String reason) {
    this.misleads = misleads;
    this.reason = reason;
  }

  /// True if a client might rely on the effect: it gets a WARNING instead of a NOTICE.
  public boolean misleads() {
    return misleads;
  }

  public String reason() {
    return reason;
  }

  public IgnoredNotice of(String subject) {
    return new IgnoredNotice(this, subject);
  }

  /// The notice for `noun "name"`.
  public IgnoredNotice of(String noun, String name) {
    return of(noun + " \"" + name + "\"");
  }
}
