package io.massifdb.backup.schedule;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.massifdb.cluster.job.JobTransactions;
import io.massifdb.ddl.store.CatalogKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.txnlayer.FoundRows;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;

/// Stores schedules in the catalog's key space, under `48` + id. The [Folders] that a schedule may
/// delete are listed under its id too. Thread-safe.
public final class ScheduleStore {
  private static final Key RECORDS = Key.of(0x03, 0x48);
  private static final int FOLDERS_AT_ONCE = 10_000;
  private static final byte[] PRESENT = {1};

  private final JobTransactions transactions;

  /// The kinds of folders that a schedule has created at its destination. It deletes no others.
  public enum Folders {
    /// The complete chains of a schedule with a retention time.
    CHAINS(0x49),
    /// Backups whose job did not succeed.
    LEFTOVERS(0x4A);

    private final int tag;

    Folders(int tag) {
      this.tag = tag;
    }

    private Key prefix(long schedule) {
      return Keys.append(Key.of(0x03, tag), CatalogKeys.longBytes(schedule));
    }

    private Key key(long schedule, String folder) {
      return Keys.append(prefix(schedule), (folder + '\0').getBytes(US_ASCII));
    }

    /// Must be called within [ScheduleStore#update], so that no entry outlives its schedule.
    public void add(Transaction transaction, long schedule, String folder) {
      transaction.writes().put(key(schedule, folder), PRESENT, null);
    }
  }

  public ScheduleStore(TransactionCoordinator transactions) {
    this.transactions = new JobTransactions(transactions);
  }

  /// Returns all schedules in order of id.
  public List<Schedule> all() {
    return transactions.read(ScheduleStore::all);
  }

  private static List<Schedule> all(Transaction transaction) {
    return JobTransactions.scan(transaction, ScanSpec.all(KeySpan.prefix(RECORDS))).stream()
        .map(pair -> ScheduleCodec.decode(Objects.requireNonNull(pair.value())))
        .toList();
  }

  /// Returns a role's schedules, read in the caller's transaction.
  public static List<Schedule> ownedBy(String role, Transaction transaction) {
    transaction.statements().begin();
    return all(transaction).stream().filter(it -> it.owner().equals(role)).toList();
  }

  /// Gives one role's schedules to another, in the caller's transaction.
  public static void reassign(String from, String to, Transaction transaction) {
    for (Schedule schedule : ownedBy(from, transaction)) {
      transaction
          .writes()
          .put(
              key(schedule.id()),
              ScheduleCodec.encode(schedule.withOwner(to)),
              transaction.readTimestamp());
    }
  }

  /// Returns false if another schedule has the name.
  public boolean create(Schedule schedule) {
    return transactions.write(transaction -> {
      for (Schedule other : all(transaction)) {
        if (other.name().equals(schedule.name())) {
          return other.id() == schedule.id();
        }
      }
      transaction.writes().put(key(schedule.id()), ScheduleCodec.encode(schedule), null);
      return true;
    });
  }

  /// Changes the state atomically with whatever else the function writes. The function gets the
  /// newest state under a lock, and may run several times, even after its change has committed.
  ///
  /// @return the changed schedule; empty if it was dropped
  public Optional<Schedule> update(
      long id, BiFunction<Transaction, ScheduleState, ScheduleState> change) {
    return transactions.write(transaction -> {
      FoundRows stored =
          transaction.reads().read(List.of(key(id)), ReadSpec.newest(LockStrength.EXCLUSIVE));
      if (stored.value() == null) {
        return Optional.empty();
      }
      Schedule before = ScheduleCodec.decode(stored.value());
      Schedule after = before.with(change.apply(transaction, before.state()));
      transaction.writes().put(key(id), ScheduleCodec.encode(after), stored.readAt());
      return Optional.of(after);
    });
  }

  /// Does nothing if the schedule does not exist.
  public void drop(long id) {
    transactions.change(transaction -> {
      FoundRows stored =
          transaction.reads().read(List.of(key(id)), ReadSpec.newest(LockStrength.EXCLUSIVE));
      transaction.writes().delete(key(id), stored.readAt());
      for (Folders kind : Folders.values()) {
        ScanSpec entries = ScanSpec.all(KeySpan.prefix(kind.prefix(id)));
        JobTransactions.scan(transaction, entries)
            .forEach(entry -> transaction.writes().delete(entry.key(), null));
      }
    });
  }

  /// Returns the oldest folders first, up to a limit.
  public List<String> folders(long id, Folders kind) {
    Key prefix = kind.prefix(id);
    ScanSpec entries = ScanSpec.all(KeySpan.prefix(prefix)).withLimit(FOLDERS_AT_ONCE);
    return transactions.read(reader -> JobTransactions.scan(reader, entries)).stream()
        .map(KeyValue::key)
        .map(key ->
            new String(key.bytes(), prefix.length(), key.length() - prefix.length() - 1, US_ASCII))
        .toList();
  }

  public void forget(long id, Folders kind, String folder) {
    transactions.change(transaction -> transaction.writes().delete(kind.key(id, folder), null));
  }

  private static Key key(long id) {
    return Keys.append(RECORDS, CatalogKeys.longBytes(id));
  }
}
