package io.massifdb.sqlfrontend.tree;

import io.massifdb.expression.type.SqlType;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// A statement that is no query, DML or DDL, and does not concern a job.
public sealed interface Utility extends Statement {

  @Override
  default String tag() {
    return switch (this) {
      case Begin it -> it.started() ? "START TRANSACTION" : "BEGIN";
      case Commit _ -> "COMMIT";
      case PrepareTransaction _ -> "PREPARE TRANSACTION";
      case FinishPrepared it -> it.commit() ? "COMMIT PREPARED" : "ROLLBACK PREPARED";
      case Rollback _, RollbackTo _ -> "ROLLBACK";
      case Savepoint _ -> "SAVEPOINT";
      case Release _ -> "RELEASE";
      case SetTransaction _, SetVariable _ -> "SET";
      case SetConstraints _ -> "SET CONSTRAINTS";
      case Reset _ -> "RESET";
      case Show _, ClusterSettingStatement.Show _ -> "SHOW";
      case ClusterSettingStatement.Set it ->
          (it.value() == null ? "RESET" : "SET") + " CLUSTER SETTING";
      case Discard it -> "DISCARD " + it.what().toUpperCase(Locale.ROOT);
      case Explain _ -> "EXPLAIN";
      case Prepare _ -> "PREPARE";
      case Execute _ -> "EXECUTE";
      case CreateTableAsExecute _ -> "CREATE TABLE AS";
      case Deallocate it -> it.name() == null ? "DEALLOCATE ALL" : "DEALLOCATE";
      case DeclareCursor _ -> "DECLARE CURSOR";
      case Fetch it -> it.move() ? "MOVE" : "FETCH";
      case CloseCursor it -> it.name() == null ? "CLOSE CURSOR ALL" : "CLOSE CURSOR";
      case Analyze it -> it.vacuum() ? "VACUUM" : "ANALYZE";
      case CheckTable _ -> "CHECK TABLE";
      case Upkeep it -> it.command();
      case AlterLargeObject _ -> "ALTER LARGE OBJECT";
      case Listen _ -> "LISTEN";
      case Notify _ -> "NOTIFY";
      case Unlisten _ -> "UNLISTEN";
      case Copy _ -> "COPY";
      case LockTable _ -> "LOCK TABLE";
      case Do _ -> "DO";
      case Call _ -> "CALL";
      case DefineSubscription it -> it.change().tag();
    };
  }

  /// Begins or ends a transaction or a savepoint. A routine may not run such a statement.
  sealed interface TransactionControl extends Utility {}

  /// Changes the session for longer than the transaction. Code that runs with the rights of a
  /// table's owner, such as an index expression, may not run such a statement.
  sealed interface SessionChange extends Utility {}

  // ---- transactions

  /// BEGIN or START TRANSACTION, which the command tag tells apart.
  record Begin(TransactionModes modes, boolean started) implements TransactionControl {}

  /// The modes of BEGIN, SET TRANSACTION and SET SESSION CHARACTERISTICS; null if not given.
  record TransactionModes(
      @Nullable String isolation, @Nullable Boolean readOnly, @Nullable Boolean deferrable) {
    public static final TransactionModes NONE = new TransactionModes(null, null, null);
  }

  /// @param chain AND CHAIN
  record Commit(boolean chain) implements TransactionControl {}

  record Rollback(boolean chain) implements TransactionControl {}

  /// @param gid the name by which any session can finish the transaction
  record PrepareTransaction(String gid) implements TransactionControl {}

  /// COMMIT PREPARED or ROLLBACK PREPARED.
  record FinishPrepared(String gid, boolean commit) implements TransactionControl {}

  record Savepoint(String name) implements TransactionControl {}

  record Release(String name) implements TransactionControl {}

  record RollbackTo(String name) implements TransactionControl {}

  /// SET TRANSACTION, or SET SESSION CHARACTERISTICS AS TRANSACTION.
  ///
  /// @param snapshot the identifier of SET TRANSACTION SNAPSHOT, which comes without modes
  record SetTransaction(boolean session, TransactionModes modes, @Nullable String snapshot)
      implements Utility {}

  /// SET CONSTRAINTS; no names mean ALL.
  record SetConstraints(List<SqlIdentifier> names, boolean deferred) implements Utility {}

  // ---- session

  /// SET name = values. Null values mean DEFAULT. `SET TIME ZONE x` sets `timezone`, `SET NAMES x`
  /// `client_encoding`, `SET ROLE x` `role`, `SET SESSION AUTHORIZATION x` `session_authorization`.
  record SetVariable(String name, @Nullable List<String> values, boolean local)
      implements Utility {}

  /// RESET; null for RESET ALL.
  record Reset(@Nullable String name) implements Utility {}

  /// SHOW; `all` for SHOW ALL.
  record Show(String name) implements Utility {}

  sealed interface ClusterSettingStatement extends Utility {
    /// SET CLUSTER SETTING; a null value for RESET and DEFAULT.
    record Set(String name, @Nullable String value) implements ClusterSettingStatement {}

    /// SHOW CLUSTER SETTING; a null name for all.
    record Show(@Nullable String name) implements ClusterSettingStatement {}
  }

  /// DISCARD ALL, PLANS, SEQUENCES or TEMP, in lower case.
  record Discard(String what) implements SessionChange {}

  // ---- statements about statements

  /// EXPLAIN. Options in lower case (`verbose`, `costs`, `format` ...).
  record Explain(Statement statement, boolean analyze, Map<String, String> options)
      implements Utility, QueryHolder {}

  /// PREPARE name (types) AS statement.
  ///
  /// @param sql the statement's own text
  record Prepare(String name, List<SqlType> types, Statement statement, String sql)
      implements SessionChange {}

  record Execute(String name, List<Expression> arguments) implements Utility {}

  /// DEALLOCATE; null for ALL.
  record Deallocate(@Nullable String name) implements SessionChange {}

  record DeclareCursor(
      String name, Scrolling scrolling, boolean hold, boolean binary, Query query, String querySql)
      implements Utility, QueryHolder {}

  /// FETCH or MOVE.
  ///
  /// @param direction one of `forward`, `backward`, `absolute`, `relative`
  /// @param count [Long#MAX_VALUE] for ALL
  record Fetch(String cursor, String direction, long count, boolean move) implements Utility {}

  /// CLOSE; null for ALL.
  record CloseCursor(@Nullable String name) implements SessionChange {}

  // ---- upkeep and messages

  /// ANALYZE; no table means all.
  ///
  /// @param alone those of the tables that are meant without their partitions
  record Analyze(
      List<SqlIdentifier> tables,
      List<SqlIdentifier> alone,
      List<Columns> columns,
      boolean vacuum,
      boolean skipsLocked)
      implements Utility {
    /// The columns behind a table. They must exist, although all are sampled.
    public record Columns(SqlIdentifier table, List<SqlIdentifier> names) {}
  }

  record CheckTable(List<SqlIdentifier> tables) implements Utility {}

  /// VACUUM, CLUSTER, CHECKPOINT: nothing to do here, but clients send them.
  ///
  /// @param command upper case, as in the command tag
  /// @param tables those that it names, which must exist
  /// @param index the one that CLUSTER names
  record Upkeep(String command, List<SqlIdentifier> tables, @Nullable String index)
      implements Utility {
    public Upkeep(String command) {
      this(command, List.of(), null);
    }
  }

  /// ALTER LARGE OBJECT … OWNER TO, which dumps have.
  record AlterLargeObject(long oid, SqlIdentifier owner) implements Utility {}

  record DefineSubscription(SubscriptionChange change) implements Utility {}

  record Listen(String channel) implements SessionChange {}

  record Notify(String channel, String payload) implements Utility {}

  /// UNLISTEN; null for all channels.
  record Unlisten(@Nullable String channel) implements SessionChange {}

  // ---- tables and routines

  /// COPY ... FROM STDIN or TO STDOUT.
  ///
  /// @param table null when a query is copied, whose text is `querySql`
  /// @param options lower-case names and values as written (`format`, `delimiter`, `null`,
  ///   `header`, `quote`, `escape`, `freeze`, `encoding`)
  /// @param where chooses the rows that COPY FROM loads
  record Copy(
      @Nullable SqlIdentifier table,
      List<SqlIdentifier> columns,
      @Nullable Statement query,
      String querySql,
      boolean from,
      Map<String, String> options,
      @Nullable AsOf asOf,
      Statement.@Nullable Expression where)
      implements Utility {}

  /// CREATE TABLE AS with the query of a prepared statement, which only the session knows.
  ///
  /// @param head the statement's text up to and with AS
  record CreateTableAsExecute(String head, Execute execute, boolean withData) implements Utility {}

  record LockTable(List<SqlIdentifier> tables, String mode, boolean nowait) implements Utility {}

  /// DO.
  record Do(String language, String code) implements Utility {}

  /// CALL of a procedure.
  record Call(Expr.Call procedure) implements Utility, QueryHolder {

    /// A query whose one row has the procedure's id, a NULL of its result's type, and its inputs.
    public Query argumentsQuery() {
      return ProcedureQueries.of(procedure, Expr.Call.Flag.ARGUMENTS);
    }
  }
}
