package io.massifdb.changefeed.subscription.worker;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.changefeed.subscription.apply.Targets;
import io.massifdb.changefeed.subscription.source.Publisher;
import io.massifdb.changefeed.subscription.source.Publishers;
import io.massifdb.changefeed.subscription.source.SourceTable;
import io.massifdb.changefeed.subscription.store.SubscribedTable;
import io.massifdb.changefeed.subscription.store.SubscriptionStore;
import io.massifdb.cluster.job.JobErrors;
import io.massifdb.cluster.job.Pauses;
import io.massifdb.ddl.Names;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlengine.statement.copy.CopyIn;
import io.massifdb.sqlengine.statement.subscription.CopyCompletion;
import io.massifdb.sqlengine.statement.subscription.ReplicaWrites;
import io.massifdb.sqllocks.lock.LockMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Copies the tables that a subscription has not filled yet, several at once, from one snapshot of
/// the publisher.
///
/// A table's rows commit together with the snapshot's position, from which the stream then applies
/// its changes. So a copy that is cut short leaves nothing, and the next attempt takes a new
/// snapshot for the tables that remain.
///
/// A table that may hold rows from an earlier copy only gets the rows that it lacks. The copy
/// removes no row, since it cannot tell an outdated one from a local one.
final class TableCopies {
  private static final Logger LOG = LoggerFactory.getLogger(TableCopies.class);
  private static final int THREADS = 4;
  private static final int CHUNK_BYTES = 256 << 10;

  private final Attempt attempt;
  private final int tableCount;
  private final Queue<SubscribedTable> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicInteger copied = new AtomicInteger();

  TableCopies(Attempt attempt, List<SubscribedTable> tables) {
    this.attempt = attempt;
    CatalogSnapshot catalog = attempt.services.catalog().latest();
    List<SubscribedTable> present = Each.filter(tables, it -> catalog.table(it.id()).isPresent());
    waiting.addAll(Each.filter(present, SubscribedTable::awaitsCopy));
    this.tableCount = present.size();
    copied.set(tableCount - waiting.size());
    attempt.monitor.copied(copied.get(), tableCount);
  }

  /// Returns when all tables are copied.
  void run() {
    if (waiting.isEmpty()) {
      return;
    }
    attempt.monitor.copying(true);
    try (Publisher exporter = attempt.connect(true)) {
      Publisher.Snapshot snapshot =
          exporter.exportSnapshot(
              "massif_%d_sync_%d"
                  .formatted(
                      attempt.subscription.id(), attempt.services.transactions().now().value()));
      attempt.monitor.connected();
      copyAll(snapshot, published(snapshot));
    }
    attempt.monitor.copied(tableCount, tableCount); // the threads may have reported out of order
    attempt.monitor.copying(false);
  }

  private Map<List<String>, SourceTable> published(Publisher.Snapshot snapshot) {
    try (Publisher reader = attempt.connect(false)) {
      reader.read(snapshot);
      Map<List<String>, SourceTable> byName = new HashMap<>();
      reader
          .tables(attempt.subscription.publications())
          .forEach(it -> byName.put(List.of(it.schema(), it.name()), it));
      return byName;
    }
  }

  /// A thread that fails leaves the others to finish the remaining tables.
  private void copyAll(Publisher.Snapshot snapshot, Map<List<String>, SourceTable> sources) {
    EarlierCopies earlier =
        attempt.services.read(store ->
            EarlierCopies.of(attempt.subscription, store, attempt.services.catalog().latest()));
    Queue<RuntimeException> failures = new ConcurrentLinkedQueue<>();
    List<CompletableFuture<Boolean>> threads = new ArrayList<>();
    for (int left = Math.min(THREADS, waiting.size()); left > 0; left--) {
      CompletableFuture<Boolean> ended = new CompletableFuture<>();
      threads.add(ended);
      attempt
          .services
          .scheduler()
          .spawn(
              "subscription-copy",
              () -> {
                try {
                  copyWaiting(snapshot, sources, earlier);
                } catch (RuntimeException e) {
                  failures.add(e);
                  if (!attempt.isStopped()) {
                    attempt.monitor.show(JobErrors.toSql(e), 0, attempt.services.nowMicros());
                  }
                } catch (AssertionError | StackOverflowError | OutOfMemoryError e) {
                  failures.add(new IllegalStateException(e));
                } finally {
                  ended.complete(true);
                }
              });
    }
    for (CompletableFuture<Boolean> ended : threads) {
      while (!Pauses.await(attempt.services.clock(), ended, Duration.ofSeconds(1))) {
        attempt.check();
      }
    }
    if (!failures.isEmpty()) {
      throw failures.remove();
    }
  }

  private void copyWaiting(
      Publisher.Snapshot snapshot, Map<List<String>, SourceTable> sources, EarlierCopies earlier) {
    try (Publisher reader = attempt.connect(false);
        WorkerSession session = attempt.openSession()) {
      reader.read(snapshot);
      for (SubscribedTable next = waiting.poll(); next != null; next = waiting.poll()) {
        SubscribedTable table = next;
        String name = table.schema() + "." + table.name();
        SourceTable source = sources.get(List.of(table.schema(), table.name()));
        if (source == null) {
          throw new SqlException(
              SqlState.UNDEFINED_OBJECT,
              "table \"" + name + "\" not found in the publications",
              null,
              "Run ALTER SUBSCRIPTION ... REFRESH PUBLICATION.");
        }
        try {
          session.serve(
              () -> copy(table, source, snapshot.lsn(), earlier, reader.connection(), session));
        } catch (SqlException e) {
          throw e.withContext(
              (e.context() == null ? "" : e.context() + "\n") + "while copying \"" + name + "\"");
        }
        attempt.monitor.copied(copied.incrementAndGet(), tableCount);
      }
    }
  }

  private void copy(
      SubscribedTable table,
      SourceTable source,
      long lsn,
      EarlierCopies earlier,
      Publishers.Connection from,
      WorkerSession session) {
    session.run("BEGIN");
    session.commit(store -> mark(store, table.in(SubscribedTable.State.COPYING, 0)));
    from.beginCopy(source.copyStatement());
    byte[] first = nextChunk(from);
    ReplicaWrites writes = session.writes();
    long[] written = new long[2];
    session.run("BEGIN");
    writes.statement(
        "COPY " + Names.quoted(table.schema()) + "." + Names.quoted(table.name()) + " FROM STDIN",
        () -> {
          // A smaller table is not worth a change of the catalog and a lock against readers.
          if (first.length >= CHUNK_BYTES) {
            writes.prepareIngestion(table.id());
          }
          writes.lock(
              catalog -> catalog.table(table.id()).stream().toList(), LockMode.ROW_EXCLUSIVE);
          TableDescriptor target =
              writes
                  .catalog()
                  .table(table.id())
                  .orElseThrow(() -> Targets.missing(table.schema(), table.name()));
          List<ColumnDescriptor> columns =
              Targets.columns(target, table.schema(), source.columns());
          boolean hasRows = writes.hasRows(target);
          boolean completes = hasRows && earlier.mayBeIn(target, writes.catalog());
          if (hasRows && !completes) {
            LOG.warn(
                "a subscription adds its first copy to the rows of a table: table={}.{}",
                table.schema(),
                table.name());
          }
          written[0] =
              writes.asOwnerOf(
                  target,
                  () -> {
                    if (completes) {
                      try (CopyCompletion load = writes.beginCompletion(target, columns)) {
                        written[1] = transfer(first, from, load::data);
                        return load.finish().orElseThrow(() -> hasOtherRows(table));
                      }
                    }
                    try (CopyIn load = writes.beginCopy(target, columns)) {
                      written[1] = transfer(first, from, load::data);
                      return load.finish();
                    }
                  });
        });
    session.commit(store -> mark(store, table.in(SubscribedTable.State.FOLLOWING, lsn)));
    attempt.monitor.wrote(written[0], written[1], 0);
  }

  /// Returns the number of bytes.
  private long transfer(byte[] first, Publishers.Connection from, Consumer<byte[]> load) {
    long bytes = 0;
    for (byte[] chunk = first; ; chunk = nextChunk(from)) {
      load.accept(chunk);
      bytes += chunk.length;
      if (chunk.length < CHUNK_BYTES) {
        return bytes;
      }
    }
  }

  private static SqlException hasOtherRows(SubscribedTable table) {
    return new SqlException(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        "cannot copy table \"%s.%s\" again, because it has rows that the publisher does not have"
            .formatted(table.schema(), table.name()),
        "They may be outdated rows of an earlier copy, or local ones.",
        "Save the rows that you need, and empty the table. The copy then continues by itself.");
  }

  /// A former owner of the job may have committed its copy after this attempt read the state.
  private void mark(SubscriptionStore store, SubscribedTable table) {
    attempt.fence(store);
    SubscribedTable stored = store.lockTable(attempt.subscription.id(), table.id());
    if (stored == null || !stored.awaitsCopy()) {
      throw attempt.giveUp();
    }
    store.putTable(attempt.subscription.id(), table);
  }

  /// Only the last chunk has fewer than [#CHUNK_BYTES].
  private byte[] nextChunk(Publishers.Connection from) {
    attempt.check();
    ByteWriter chunk = new ByteWriter(1024);
    try (var _ = Work.waiting()) {
      while (chunk.size() < CHUNK_BYTES) {
        byte[] data = from.nextCopyData();
        if (data == null) {
          break;
        }
        chunk.writeBytes(data);
      }
    }
    return chunk.toBytes();
  }
}
