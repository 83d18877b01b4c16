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

  RULE(false, "MassifDB has no rules."),
  EXPLAIN_OPTION(false, "The plan is printed with the same details either way."),
  DATABASE_OPTION(false, "Every database is created in the same way, and gets the next oid."),
  PLANNER_SETTING(false, "The planner has no such switch."),
  TUNING_SETTING(false, "MassifDB has no such mechanism to tune."),
  DIAGNOSTIC_SETTING(false, "MassifDB has no such switch for logs, traces or statistics."),
  SYNCHRONOUS_COMMIT(false, "Every commit waits for a majority of replicas."),
  COMMENT(false, "Built-in objects and large objects have no comments."),
  NOT_FINALIZED(true, "The catalog keeps it only after the upgrade is finalized."),
  LANGUAGE(false, "PL/pgSQL is built in."),
  XML(false, "MassifDB has no functions that produce XML."),

  LOCALE(true, "Text is sorted by code point and classified as in C.UTF-8."),
  CODE_POINT_COLLATION(
      true, "Text sorts by code point anyway, and letters beyond ASCII keep their case rules."),
  CHECK_OPTION(true, "Only a trigger can write through this view, and its rows are not checked."),
  QUOTING(true, "Names are quoted only where they need it."),
  ENCODING(true, "Every database is encoded in UTF8."),
  TABLESPACE(true, "MassifDB has no tablespaces."),
  ACCESS_METHOD(true, "MassifDB stores all tables in the same way."),
  UNKNOWN_OPTION(true, "MassifDB does not know this option."),
  INVALID_DECLARATION(true, "PostgreSQL refuses this, so the catalog does not keep it."),
  INVALID_STATISTICS(true, "These statistics are unknown, incomplete or not valid."),
  DEFERRAL(true, "Only keys and foreign keys can be deferred."),
  GRANTOR(true, "The statement acts in the name of the current user."),
  IDENTITY_OPTION(true, "An identity sequence begins at START and belongs to its column."),
  ON_COMMIT(true, "Only a temporary table is emptied or dropped at a commit."),
  NODE_SETTING(true, "This is a setting of the node, not of a session."),
  UNSUPPORTED_VALUE(true, "MassifDB does not support this value."),
  SUPERUSER_SETTING(true, "Only a superuser may set this parameter."),
  DEFAULT_ROLE(true, "The role does not exist, or the user may not assume it."),
  UNTRACKED_TABLE(true, "MassifDB does not collect these rows.");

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

  public String predicate() {
    return this == UNTRACKED_TABLE ? "is always empty" : "has no effect";
  }

  public IgnoredNotice of(String subject) {
    return new IgnoredNotice(this, subject);
  }

  /// The notice for `noun "name"`.
  public IgnoredNotice of(String noun, String name) {
    return of(noun + " \"" + name + "\"");
  }
}
