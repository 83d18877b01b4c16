package io.massifdb.backup.restore;

import static java.util.Objects.requireNonNull;

import io.massifdb.backup.export.BackupServices;
import io.massifdb.backup.restore.catalog.ClusterRestoration;
import io.massifdb.backup.restore.catalog.IdMap;
import io.massifdb.backup.restore.catalog.Restoration;
import io.massifdb.backup.restore.catalog.Selection;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.cluster.job.JobRun;
import io.massifdb.ddl.store.CatalogCommit;
import io.massifdb.ddl.store.CatalogDraft;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.ddl.store.DroppedKeys;
import io.massifdb.ddl.store.LargeObjectKeys;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Keys;
import io.massifdb.sqlengine.state.StatementErrors;
import io.massifdb.sqllocks.lease.StaleCatalogException;
import io.massifdb.systemcatalog.dependency.IndexZoneRules;
import io.massifdb.txnlayer.InternalTransactions.Retries;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.ScanChunk;
import io.massifdb.txnlayer.ScanCursor;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/// The single transaction that makes a restore visible. It also marks the job as no longer
/// cancellable, so the job's record shows whether a commit whose reply was lost took effect.
final class Publishing {
  private static final Retries RETRIES = new Retries(50, StatementErrors::isRetryable);

  private final BackupServices services;
  private final Selection selection;
  private final IdMap ids;

  Publishing(BackupServices services, Selection selection, IdMap ids) {
    this.services = services;
    this.selection = selection;
    this.ids = ids;
  }

  /// Returns the catalog with the restored objects; throws if they do not fit into it. Provisional
  /// ids are free only in the catalog that they were chosen for, so the caller names it.
  Restoration check(CatalogSnapshot target) {
    Restoration restoration = addedTo(target);
    return services
        .transactions()
        .read(reader -> {
          keptDatabases().forEach(database -> requireNoLargeObjects(reader, database));
          return restoration;
        });
  }

  Restoration addedTo(CatalogSnapshot target) {
    Restoration restoration = publications().applyTo(Restoration.of(selection, ids, target));
    if (!services.version().confirmActive(FormatFeature.INDEX_ZONE_RULES)) {
      return restoration;
    }
    // The indexes of an earlier format have no record of their time zone rules.
    CatalogSnapshot restored = restoration.catalog();
    return new Restoration(
        IndexZoneRules.completed(restored.tablesChangedSince(target), restored),
        restoration.remarks());
  }

  /// Returns the warnings for subscribers of the truncated tables that get their rows back.
  List<String> remarksOnRefills(CatalogSnapshot catalog, Collection<Long> refilled) {
    return publications().remarksOnRefills(catalog, refilled);
  }

  /// Completes the transaction that commits the restored catalog.
  ///
  /// @param refilled the ids of the truncated tables that get their rows back
  void complete(
      CatalogSnapshot restored, Collection<Long> refilled, Transaction writer, JobRun run) {
    publications().record(restored, refilled, writer);
    run.markCommitted(writer);
  }

  /// Commits the restored objects, and returns once every node sees them.
  ///
  /// @param waiting runs the part of a transaction that waits for the catalog's lock
  void run(JobRun run, BiConsumer<Transaction, Runnable> waiting) {
    Function<Transaction, CatalogCommit> attempt =
        writer -> {
          run.check();
          List<CatalogCommit> written = new ArrayList<>();
          waiting.accept(writer, () -> written.add(write(writer, run)));
          writer.clearCancel();
          writer.commit();
          return written.getFirst();
        };
    CatalogCommit commit;
    try {
      commit = services.transactions().run(IsolationLevel.SERIALIZABLE, false, RETRIES, attempt);
    } catch (TransactionException | StaleCatalogException e) {
      throw StatementErrors.isRetryable(e)
          ? StatementErrors.sql(e, services.catalog().latest(), EvaluationContext.NONE)
          : e;
    }
    services.catalog().publish(commit, Set.of(), run::check);
  }

  private CatalogCommit write(Transaction writer, JobRun run) {
    CatalogStore catalog = services.catalog();
    keptDatabases().forEach(database -> moveLargeObjects(writer, database, run));
    catalog.catchUp(writer);
    CatalogDraft draft = catalog.draft(catalog.latest());
    CatalogSnapshot restored = addedTo(draft.recording()).catalog();
    catalog.change(writer, draft, restored);
    complete(restored, List.of(), writer, run);
    return catalog.write(writer, draft);
  }

  private RestoredPublications publications() {
    return new RestoredPublications(selection, ids);
  }

  /// Returns the restored databases that already exist. Sessions can see their large objects, so
  /// those are ingested under a staging id.
  private List<DatabaseDescriptor> keptDatabases() {
    return Each.filter(selection.wholeDatabases(), it -> ids.exists(it.id()));
  }

  private void requireNoLargeObjects(Transaction transaction, DatabaseDescriptor database) {
    ScanSpec first = ScanSpec.all(LargeObjectKeys.entries(ids.id(database.id()))).withLimit(1);
    forEach(
        transaction,
        first,
        _ -> {
          throw ClusterRestoration.notEmpty(
              "large objects in database \"" + database.name() + "\"");
        });
  }

  private void moveLargeObjects(Transaction writer, DatabaseDescriptor database, JobRun run) {
    requireNoLargeObjects(writer, database);
    byte[] staged = KeyCodec.tablePrefix(ids.storageId(database.id()));
    Key place = new Key(KeyCodec.tablePrefix(StorageId.ungrouped(ids.id(database.id()))));
    forEach(
        writer,
        ScanSpec.all(KeySpan.prefix(new Key(staged))),
        pair -> {
          run.check();
          byte[] key = pair.key().bytes();
          writer
              .writes()
              .put(
                  Keys.append(place, Arrays.copyOfRange(key, staged.length, key.length)),
                  requireNonNull(pair.value()),
                  null);
        });
    drop(services, writer, ids.storageId(database.id()));
  }

  /// Schedules the data under a storage id for removal as dropped data.
  static void drop(BackupServices services, Transaction writer, StorageId storageId) {
    writer.writes().put(DroppedKeys.of(KeyCodec.tablePrefix(storageId)), new byte[0], null);
  }

  static void forEach(Transaction transaction, ScanSpec spec, Consumer<KeyValue> action) {
    try (ScanCursor cursor = transaction.reads().scan(spec)) {
      for (ScanChunk chunk = cursor.next(); chunk != null; chunk = cursor.next()) {
        if (chunk instanceof ScanChunk.Pairs(var pairs)) {
          pairs.forEach(action);
        }
      }
    }
  }
}
