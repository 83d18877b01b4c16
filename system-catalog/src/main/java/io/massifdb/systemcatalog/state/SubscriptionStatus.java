package io.massifdb.systemcatalog.state;

import io.massifdb.catalog.descriptor.Owner;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A subscription as the system tables show it. A position or a time of 0 is unknown. Times are
/// microseconds since 1970.
///
/// @param connection the connection string without its passwords
/// @param appliedLsn every transaction of the publisher before this position is committed here
public record SubscriptionStatus(
    long id,
    long databaseId,
    String name,
    Owner owner,
    boolean enabled,
    String connection,
    List<String> publications,
    Options options,
    long skipLsn,
    @Nullable String comment,
    List<Table> tables,
    long appliedLsn,
    Worker worker) {

  /// The options of ALTER SUBSCRIPTION ... SET.
  public record Options(
      @Nullable String slot,
      boolean binary,
      boolean streaming,
      String synchronousCommit,
      boolean disableOnError,
      Additions additions) {}

  /// The options that PostgreSQL 16 and 17 added.
  ///
  /// @param parallel whether `streaming` was given as `parallel`
  /// @param localOnly whether `origin` is `none`
  public record Additions(
      boolean parallel, boolean localOnly, boolean passwordRequired, boolean failover) {
    public static final Additions DEFAULT = new Additions(false, false, true, false);
  }

  /// @param state the letter of `srsubstate`
  public record Table(long id, char state, long lsn) {}

  /// What the worker has last reported.
  ///
  /// @param processId 0 unless it runs
  /// @param lagMicros null until it has received something
  /// @param failure null unless the worker has yet to get past an error
  public record Worker(
      int processId,
      Stream stream,
      @Nullable Long lagMicros,
      Counts counts,
      @Nullable Failure failure) {}

  /// The last message from the publisher, and the last position that was confirmed to it.
  public record Stream(
      long receivedLsn,
      long sentMicros,
      long receivedMicros,
      long confirmedLsn,
      long confirmedMicros) {
    public static final Stream NONE = new Stream(0, 0, 0, 0, 0);
  }

  /// @param missingDeletes the deletes that found no row
  public record Counts(long applyErrors, long syncErrors, long missingDeletes) {
    public static final Counts NONE = new Counts(0, 0, 0);
  }

  /// @param lsn the commit position of the publisher's transaction that failed
  public record Failure(String sqlState, String text, long micros, long lsn) {}
}
