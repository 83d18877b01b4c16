package io.massifdb.systemcatalog.replication;

import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.Interval;
import io.massifdb.expression.value.Lsns;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.SubscriptionStatus;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The system tables about subscriptions and their replication origins.
public final class SubscriptionCatalog extends ListedTable {

  private final Filler filler;

  private interface Filler {
    void fill(RowSet rows, SubscriptionStatus subscription, DatabaseView database);
  }

  private SubscriptionCatalog(String name, Filler filler) {
    super(name);
    this.filler = filler;
  }

  public static List<SystemTable> tables() {
    return List.of(
        new SubscriptionCatalog("pg_subscription", SubscriptionCatalog::definition),
        new SubscriptionCatalog("pg_subscription_rel", SubscriptionCatalog::relations),
        new SubscriptionCatalog("pg_stat_subscription", SubscriptionCatalog::worker),
        new SubscriptionCatalog("pg_stat_subscription_stats", SubscriptionCatalog::counts),
        new SubscriptionCatalog(
            "pg_replication_origin",
            (rows, it, _) -> rows.add().set("roident", it.id()).set("roname", origin(it))),
        new SubscriptionCatalog(
            "pg_replication_origin_status",
            (rows, it, _) ->
                rows.add()
                    .set("local_id", it.id())
                    .set("external_id", origin(it))
                    .set("remote_lsn", Lsns.datum(it.appliedLsn()))));
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    if (name().equals("pg_subscription")
        && rows.isWanted("subconninfo")
        && !isSuperuser(database)) {
      throw Rights.denied("table", "pg_subscription");
    }
    for (SubscriptionStatus subscription : database.state().subscriptions()) {
      filler.fill(rows, subscription, database);
    }
  }

  private static void definition(RowSet rows, SubscriptionStatus it, DatabaseView database) {
    boolean streams = it.options().streaming();
    SubscriptionStatus.Additions additions = it.options().additions();
    // The column became a letter when PostgreSQL added the parallel mode.
    Object streaming =
        !database.postgresVersion().showsParallelStreaming()
            ? streams
            : additions.parallel() ? "p" : streams ? "t" : "f";
    rows.add()
        .set("oid", it.id())
        .set("subdbid", it.databaseId())
        .set("subskiplsn", Lsns.datum(it.skipLsn()))
        .set("subname", it.name())
        .set("subowner", database.roleOid(it.owner()))
        .set("subenabled", it.enabled())
        .set("subbinary", it.options().binary())
        .set("substream", streaming)
        .set("subtwophasestate", "d")
        .set("subdisableonerr", it.options().disableOnError())
        .set("subpasswordrequired", additions.passwordRequired())
        .set("subrunasowner", false)
        .set("subfailover", additions.failover())
        .set("suborigin", additions.localOnly() ? "none" : "any")
        .set("subconninfo", isSuperuser(database) ? it.connection() : "")
        .set("subslotname", it.options().slot())
        .set("subsynccommit", it.options().synchronousCommit())
        .set("subpublications", ArrayValue.of(SqlType.TEXT, it.publications()));
  }

  private static void relations(RowSet rows, SubscriptionStatus it, DatabaseView database) {
    for (SubscriptionStatus.Table table : it.tables()) {
      if (it.databaseId() == database.id() && database.catalog().table(table.id()).isPresent()) {
        rows.add()
            .set("srsubid", it.id())
            .set("srrelid", table.id())
            .set("srsubstate", String.valueOf(table.state()))
            .set("srsublsn", lsn(table.lsn()));
      }
    }
  }

  private static void worker(RowSet rows, SubscriptionStatus it, DatabaseView database) {
    SubscriptionStatus.Worker worker = it.worker();
    Long lag = worker.lagMicros();
    RowSet.Row row =
        rows.add()
            .set("subid", it.id())
            .set("subname", it.name())
            .set("missing_deletes", worker.counts().missingDeletes())
            .set("apply_lag", lag == null ? null : new Interval(0, 0, lag));
    if (worker.processId() != 0) {
      SubscriptionStatus.Stream stream = worker.stream();
      row.set("pid", worker.processId())
          .set("worker_type", "apply")
          .set("received_lsn", lsn(stream.receivedLsn()))
          .set("last_msg_send_time", time(stream.sentMicros()))
          .set("last_msg_receipt_time", time(stream.receivedMicros()))
          .set("latest_end_lsn", lsn(stream.confirmedLsn()))
          .set("latest_end_time", time(stream.confirmedMicros()));
    }
    SubscriptionStatus.Failure failure = worker.failure();
    if (failure != null) {
      // The text shows values of rows, which the role may have no right to read.
      row.set("last_error", isSuperuser(database) ? failure.text() : "<insufficient privilege>")
          .set("last_error_code", failure.sqlState())
          .set("last_error_time", time(failure.micros()))
          .set("last_error_lsn", lsn(failure.lsn()));
    }
  }

  private static void counts(RowSet rows, SubscriptionStatus it, DatabaseView database) {
    SubscriptionStatus.Counts counts = it.worker().counts();
    rows.add()
        .set("subid", it.id())
        .set("subname", it.name())
        .set("apply_error_count", counts.applyErrors())
        .set("sync_error_count", counts.syncErrors())
        .set("confl_delete_missing", counts.missingDeletes());
  }

  private static boolean isSuperuser(DatabaseView database) {
    return database.context().rights().isUnrestricted();
  }

  private static String origin(SubscriptionStatus subscription) {
    return "pg_" + subscription.id();
  }

  private static byte @Nullable [] lsn(long lsn) {
    return lsn == 0 ? null : Lsns.datum(lsn);
  }

  private static @Nullable Long time(long micros) {
    return micros == 0 ? null : (Long) micros;
  }
}
