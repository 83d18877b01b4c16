package io.massifdb.sqlfrontend.tree;

import io.massifdb.catalog.descriptor.IndexColumn;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// A parsed statement: one record per kind, in four sealed families. Queries and DML are here, and
/// the other families are [Ddl], [Utility] and [JobStatement]. The names of objects are Calcite
/// identifiers, which bear their position. Nothing changes a statement once it is parsed, so it can
/// be bound any number of times.
public sealed interface Statement permits Statement.Planned, Ddl, Utility, JobStatement {

  /// The command tag that tells the client of success, without a count of rows.
  String tag();

  /// A command that holds a query, whose parameters are those of the command.
  sealed interface QueryHolder
      permits Ddl.CreateTableAs,
          Ddl.InvalidateConstraints,
          Utility.Call,
          Utility.DeclareCursor,
          Utility.Explain {}

  /// A query or DML, which the planner turns into a plan.
  sealed interface Planned extends Statement {
    @Override
    default String tag() {
      return switch (this) {
        case Query _ -> "SELECT";
        case Insert _ -> "INSERT";
        case Update _ -> "UPDATE";
        case Delete _ -> "DELETE";
        case Merge _ -> "MERGE";
      };
    }
  }

  /// An expression together with its text, which the catalog keeps.
  record Expression(String sql, Expr node) {}

  /// SELECT, VALUES, TABLE, set operations, with all their clauses.
  record Query(QueryExpr node) implements Planned {}

  /// INSERT, UPDATE, DELETE, MERGE.
  sealed interface Change extends Planned permits Insert, Update, Delete, Merge {
    SqlIdentifier table();

    @Nullable SqlIdentifier alias();

    ReturningClause returning();

    @Nullable With with();
  }

  /// INSERT.
  ///
  /// @param columns empty when the statement names none
  /// @param source the query or VALUES (which may contain DEFAULT); null for DEFAULT VALUES
  /// @param overriding `system` or `user` of OVERRIDING ... VALUE, else empty
  /// @param with the list of a WITH before INSERT
  record Insert(
      SqlIdentifier table,
      @Nullable SqlIdentifier alias,
      List<SqlIdentifier> columns,
      @Nullable QueryExpr source,
      String overriding,
      @Nullable OnConflict onConflict,
      ReturningClause returning,
      @Nullable With with)
      implements Change {}

  /// ON CONFLICT.
  ///
  /// @param target the columns and expressions of the conflict target; empty when none is given
  /// @param predicate of a partial index
  /// @param constraint the constraint of ON CONFLICT ON CONSTRAINT
  /// @param update null for DO NOTHING
  record OnConflict(
      List<IndexElement> target,
      @Nullable Expression predicate,
      @Nullable SqlIdentifier constraint,
      @Nullable List<Assignment> update,
      @Nullable Expr where) {}

  /// `column = value`, or `(a, b) = row or query`.
  ///
  /// @param listed whether the columns stand in parentheses
  record Assignment(List<SqlIdentifier> columns, boolean listed, Expr value) {}

  record Update(
      SqlIdentifier table,
      @Nullable SqlIdentifier alias,
      List<Assignment> assignments,
      List<FromItem> from,
      @Nullable Expr where,
      ReturningClause returning,
      @Nullable With with)
      implements Change {}

  record Delete(
      SqlIdentifier table,
      @Nullable SqlIdentifier alias,
      List<FromItem> using,
      @Nullable Expr where,
      ReturningClause returning,
      @Nullable With with)
      implements Change {}

  record Merge(
      SqlIdentifier table,
      @Nullable SqlIdentifier alias,
      FromItem source,
      Expr condition,
      List<MergeClause> clauses,
      ReturningClause returning,
      @Nullable With with)
      implements Change {}

  /// WHEN [NOT] MATCHED [BY SOURCE | BY TARGET] [AND condition] THEN action.
  record MergeClause(MergeMatch match, @Nullable Expr condition, MergeAction action) {}

  /// The sides of a MERGE's join that have a row.
  enum MergeMatch {
    /// MATCHED.
    BOTH,
    /// NOT MATCHED [BY TARGET].
    SOURCE_ONLY,
    /// NOT MATCHED BY SOURCE.
    TARGET_ONLY
  }

  sealed interface MergeAction {
    record Nothing() implements MergeAction {}

    record Delete() implements MergeAction {}

    record Update(List<Assignment> assignments) implements MergeAction {}

    /// @param values empty for DEFAULT VALUES
    record Insert(List<SqlIdentifier> columns, String overriding, List<Expr> values)
        implements MergeAction {}
  }

  /// One element of an index's key, or of the target of ON CONFLICT. The order is that of
  /// [IndexColumn].
  ///
  /// @param column null for an expression
  /// @param operatorClass null when none is named
  record IndexElement(
      @Nullable SqlIdentifier column,
      Expression expression,
      @Nullable SqlIdentifier operatorClass,
      Map<String, String> classOptions,
      boolean descending,
      boolean nullsFirst) {}
}
