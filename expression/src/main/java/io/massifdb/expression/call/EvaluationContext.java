package io.massifdb.expression.call;

import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.AddressCipher;
import io.massifdb.expression.value.RowStamps;
import io.massifdb.expression.zone.Zone;
import io.massifdb.kvapi.admission.Work;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// All that an expression may see besides its input row: the statement's parameters, and the
/// session. Every method has a default that suits the evaluation of a program at a range, where
/// there is no session.
public interface EvaluationContext {
  /// No parameters, UTC, time 0, no catalogue.
  EvaluationContext NONE = new EvaluationContext() {};

  /// Value of a parameter, counted from 0.
  default @Nullable Object parameter(int index) {
    throw new SqlException(SqlState.UNDEFINED_PARAMETER, "there is no parameter $" + (index + 1));
  }

  default @Nullable Object correlation(int id, int index) {
    throw new AssertionError("no correlation " + id);
  }

  default Zone timeZone() {
    return Zone.UTC;
  }

  default TextStyle textStyle() {
    return TextStyle.DEFAULT;
  }

  /// `now()`: µs since 1970.
  default long transactionMicros() {
    return 0;
  }

  default long statementMicros() {
    return transactionMicros();
  }

  /// `clock_timestamp()`.
  default long clockMicros() {
    return statementMicros();
  }

  /// `pg_backend_pid()`: the number by which clients cancel.
  default int backendPid() {
    throw gatewayOnly("pg_backend_pid");
  }

  /// Null for a session without a TCP connection.
  default @Nullable ConnectionEnds connectionEnds() {
    throw gatewayOnly("inet_client_addr");
  }

  /// `current_query()`: the text of the client's statement.
  default String currentQuery() {
    throw gatewayOnly("current_query");
  }

  /// How many triggers are running, one within the other.
  default int triggerDepth() {
    throw gatewayOnly("pg_trigger_depth");
  }

  /// Sleeps, and ends early with 57014 if the statement is cancelled.
  default void sleep(double seconds) {
    throw gatewayOnly("pg_sleep");
  }

  /// `random()`. Unlike [#randomLong], of which UUIDs are made, it follows [#setSeed].
  default double random() {
    return (randomLong() >>> 11) * 0x1.0p-53;
  }

  /// The next 64 bits of the sequence from which [#random] draws.
  default long seededLong() {
    return randomLong();
  }

  /// The time in ns since 1970, but at least a step after the session's last such reading.
  default long ascendingNanos(long stepNanos) {
    throw gatewayOnly("uuidv7");
  }

  default void setSeed(double seed) {
    throw gatewayOnly("setseed");
  }

  default long randomLong() {
    throw gatewayOnly("random");
  }

  /// Returns a number that is unique within this query, to identify a row.
  default long rowNumber() {
    throw gatewayOnly("massif_row_number");
  }

  default String currentUser() {
    throw gatewayOnly("current_user");
  }

  default String sessionUser() {
    return currentUser();
  }

  /// `system_user`: the method of authentication and the name; null if the server trusts the user.
  default @Nullable String systemUser() {
    throw gatewayOnly("system_user");
  }

  default String currentDatabase() {
    throw gatewayOnly("current_database");
  }

  /// The schemas of the search path that exist.
  default List<String> searchPath(boolean withImplicit) {
    throw gatewayOnly("current_schemas");
  }

  default @Nullable String setting(String name) {
    return null;
  }

  /// `set_config`; returns the new value.
  default String changeSetting(String name, @Nullable String value, boolean local) {
    throw gatewayOnly("set_config");
  }

  /// `massif_transaction_status`: committed, aborted or unknown; makes the outcome definite if it
  /// can.
  default String transactionStatus(String token) {
    throw gatewayOnly("massif_transaction_status");
  }

  /// `massif_cluster_time()`: the present in the order of transactions.
  default long clusterMicros() {
    throw gatewayOnly("massif_cluster_time");
  }

  /// Unique in the cluster, and larger for a transaction that began later.
  default long transactionId() {
    throw gatewayOnly("txid_current");
  }

  /// The stamp of the rows that the statement writes. Without a session they get none.
  default long rowStamp() {
    return RowStamps.NONE;
  }

  /// The cipher under the cluster's secret, with which `ctid` hides the key of a row.
  default AddressCipher addressCipher() {
    throw gatewayOnly("ctid");
  }

  /// Whether the transaction has written or shown its id, after which PostgreSQL has assigned one.
  default boolean hasTransactionId() {
    throw gatewayOnly("txid_current_if_assigned");
  }

  /// An identifier by which other sessions can read what the running statement reads.
  default String exportSnapshot() {
    throw gatewayOnly("pg_export_snapshot");
  }

  default SequenceAccess sequences() {
    throw gatewayOnly("nextval");
  }

  default AdvisoryLocks advisoryLocks() {
    throw gatewayOnly("pg_advisory_lock");
  }

  default LargeObjects largeObjects() {
    throw gatewayOnly("lo_open");
  }

  default CursorPositions cursors() {
    throw gatewayOnly("WHERE CURRENT OF");
  }

  default Backends backends() {
    throw gatewayOnly("pg_terminate_backend");
  }

  default Notifications notifications() {
    throw gatewayOnly("pg_notify");
  }

  default RoutinePort routines() {
    throw gatewayOnly("a routine");
  }

  /// Throws if the session must not evaluate the domain's checks. Values meet them in casts,
  /// variables and input functions, so no plan shows all such places.
  default void admitChecksOf(DomainType domain) {}

  default HistoryAccess history() {
    throw gatewayOnly("a read of the past");
  }

  default SlotAccess slots() {
    throw gatewayOnly("a replication slot");
  }

  default CatalogFunctionPort catalog() {
    throw gatewayOnly("catalog functions");
  }

  /// Moves the transaction to a newer catalog if that has the object which [#catalog] lacks, and
  /// returns whether it has moved.
  default boolean movesToFind(TypeKind kind, String name) {
    return false;
  }

  /// Whether [#catalog] may be called.
  default boolean hasCatalog() {
    return false;
  }

  /// Whether a `reg*` value is written as its oid instead of its name.
  default boolean showsOids() {
    return false;
  }

  /// Whether a user's type comes before the built-in type of this name on the search path.
  default boolean hidesType(String name) {
    return false;
  }

  /// The version that the cluster presents itself as. A function that asks depends on the session.
  default PostgresVersion postgresVersion() {
    throw gatewayOnly("server_version");
  }

  default String version() {
    throw gatewayOnly("version");
  }

  /// Called now and then by long evaluations; throws 57014 when the statement is cancelled.
  default void checkCancelled() {
    Work.checkpoint();
  }

  private static SqlException gatewayOnly(String what) {
    return new SqlException(
        SqlState.FEATURE_NOT_SUPPORTED, what + " is not available outside of a session");
  }

  /// Called before anything that has a side effect or a varying result. A sub-query that calls this
  /// is neither evaluated early nor answered from an earlier result.
  default void beforeVolatileCall() {}
}
