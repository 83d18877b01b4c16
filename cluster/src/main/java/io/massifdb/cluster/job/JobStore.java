package io.massifdb.cluster.job;

import io.massifdb.cluster.meta.MetaEntries;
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
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The stored state of resumable jobs, in the catalog's area: `40` + id: the record of an
/// unfinished job, `41` + kind: when one last succeeded, `42` + id: details, followed by epoch and
/// number: checkpoints, `43` + id: the record of a finished job. Index jobs that began before
/// format version 12 are in [LegacyIndexJobs]. Thread-safe.
final class JobStore {
  private static final Key ACTIVE = Key.of(0x03, 0x40);
  private static final Key SUCCESSES = Key.of(0x03, 0x41);
  private static final Key ENTRIES = Key.of(0x03, 0x42);
  private static final Key FINISHED = Key.of(0x03, 0x43);
  private static final Duration FINISHED_KEPT = Duration.ofDays(14);
  private static final int FINISHED_MAX = 1000;
  private static final int FINISHED_DDL_JOBS_MAX = 100;
  private static final int FINISHED_TTL_JOBS_MAX = 100;

  private final TransactionCoordinator transactions;
  private final JobTransactions records;
  private final LegacyIndexJobs legacy;

  JobStore(TransactionCoordinator transactions, MetaEntries entries) {
    this.legacy = new LegacyIndexJobs(entries);
    this.transactions = transactions;
    this.records = new JobTransactions(transactions);
  }

  long nowMillis() {
    return transactions.now().millis();
  }

  /// Stores a new job in a transaction of its own, and returns its first record.
  Job create(JobDefinition definition, Job.Claim claim) {
    Job job = Job.of(definition, nowMillis()).with(claim);
    change(transaction -> create(transaction, job, definition.details()));
    return job;
  }

  /// Does nothing if the job exists or has existed.
  void create(Transaction transaction, Job job, byte[] details) {
    long id = job.id();
    if (find(transaction, id).isEmpty()) {
      transaction.writes().put(key(ACTIVE, id), JobCodec.encode(job), null);
      transaction.writes().put(entry(id, 0, 0), details, null);
    }
  }

  Optional<Job> find(long id) {
    return records.read(reader -> find(reader, id)).or(() -> legacy.find(id));
  }

  private static Optional<Job> find(Transaction transaction, long id) {
    return transaction
        .reads()
        .read(List.of(key(ACTIVE, id), key(FINISHED, id)), ReadSpec.PLAIN)
        .values()
        .stream()
        .filter(Objects::nonNull)
        .findFirst()
        .map(stored -> JobCodec.decode(Objects.requireNonNull(stored)));
  }

  List<Job> all() {
    Stream<Job> jobs =
        records.read(reader ->
            Stream.concat(jobs(reader, ACTIVE).stream(), jobs(reader, FINISHED).stream()));
    return Stream.concat(jobs, legacy.all()).sorted(Comparator.comparingLong(Job::id)).toList();
  }

  List<Job> unfinished() {
    List<Job> jobs = new ArrayList<>(records.read(reader -> jobs(reader, ACTIVE)));
    legacy.all().filter(job -> !job.status().isFinished()).forEach(jobs::add);
    return jobs;
  }

  List<byte[]> unfinishedDetails(JobKind kind) {
    return records.read(reader ->
        jobs(reader, ACTIVE).stream()
            .filter(job -> job.kind() == kind)
            .flatMap(job -> Stream.ofNullable(reader.reads().get(entry(job.id(), 0, 0))))
            .toList());
  }

  Optional<Long> lastSuccessMillis(JobKind kind) {
    return records
        .read(reader -> Optional.ofNullable(reader.reads().get(success(kind))))
        .map(stored -> ByteBuffer.wrap(stored).getLong());
  }

  byte[] details(long id) {
    return records
        .read(reader -> Optional.ofNullable(reader.reads().get(entry(id, 0, 0))))
        .orElseThrow(() -> new JobStoppedException(id));
  }

  List<byte[]> checkpoints(long id) {
    KeySpan span = new KeySpan(entry(id, 1, 0), key(ENTRIES, id).prefixEnd());
    return records.read(reader -> scan(reader, span)).stream()
        .map(pair -> Objects.requireNonNull(pair.value()))
        .toList();
  }

  /// Returns false if an earlier attempt, whose outcome was unknown, has stored the checkpoint.
  boolean addCheckpoint(Transaction transaction, Job job, long number, byte[] content) {
    Key key = entry(job.id(), job.claim().epoch(), number);
    boolean isNew =
        transaction.reads().read(List.of(key), ReadSpec.newest(LockStrength.EXCLUSIVE)).value()
            == null;
    transaction.writes().put(key, content, null);
    return isNew;
  }

  /// Changes an unfinished job in its own transaction. Returns empty if there is none.
  Optional<Job> update(long id, UnaryOperator<Job> change) {
    return records.write(transaction -> update(transaction, id, change));
  }

  /// Changes an unfinished job. The transaction commits only if no other has changed the record
  /// meanwhile.
  Optional<Job> update(Transaction transaction, long id, UnaryOperator<Job> change) {
    FoundRows stored =
        transaction.reads().read(List.of(key(ACTIVE, id)), ReadSpec.newest(LockStrength.EXCLUSIVE));
    if (stored.value() == null) {
      return legacy.update(id, change);
    }
    Job job = change.apply(JobCodec.decode(stored.value()));
    if (!job.status().isFinished()) {
      transaction.writes().put(key(ACTIVE, id), JobCodec.encode(job), stored.readAt());
      return Optional.of(job);
    }
    transaction.writes().delete(key(ACTIVE, id), stored.readAt());
    transaction.writes().put(key(FINISHED, id), JobCodec.encode(job), null);
    if (job.status() == JobStatus.SUCCEEDED) {
      transaction.writes().put(success(job.kind()), longBytes(job.finishedMillis()), null);
    }
    for (KeyValue entry : scan(transaction, KeySpan.prefix(key(ENTRIES, id)))) {
      transaction.writes().delete(entry.key(), null);
    }
    return Optional.of(job);
  }

  /// Deletes the records of jobs that ended long ago, and the oldest if there are too many.
  void forgetOld(long nowMillis) {
    List<Job> inLegacy = legacy.all().filter(job -> job.status().isFinished()).toList();
    List<Job> finished = new ArrayList<>(records.read(reader -> jobs(reader, FINISHED)));
    finished.addAll(inLegacy);
    finished.sort(Comparator.comparingLong(Job::finishedMillis).reversed());
    List<Job> old = new ArrayList<>();
    // Jobs of DDL and of TTLs are counted apart, so that they do not push out the records of
    // backups.
    int ddlJobs = 0;
    int ttlJobs = 0;
    int others = 0;
    for (Job job : finished) {
      boolean surplus =
          job.kind() == JobKind.ROW_LEVEL_TTL
              ? ++ttlJobs > FINISHED_TTL_JOBS_MAX
              : job.kind().isPartOfDdl()
                  ? ++ddlJobs > FINISHED_DDL_JOBS_MAX
                  : ++others > FINISHED_MAX;
      if (surplus || job.finishedMillis() < nowMillis - FINISHED_KEPT.toMillis()) {
        if (inLegacy.contains(job)) {
          legacy.forget(job.id());
        } else {
          old.add(job);
        }
      }
    }
    if (!old.isEmpty()) {
      change(transaction ->
          old.forEach(job -> transaction.writes().delete(key(FINISHED, job.id()), null)));
    }
  }

  /// The work may run several times, even after it has committed.
  void change(Consumer<Transaction> work) {
    records.change(work);
  }

  private static List<Job> jobs(Transaction reader, Key prefix) {
    return scan(reader, KeySpan.prefix(prefix)).stream()
        .map(pair -> JobCodec.decode(Objects.requireNonNull(pair.value())))
        .toList();
  }

  private static List<KeyValue> scan(Transaction transaction, KeySpan span) {
    return JobTransactions.scan(transaction, ScanSpec.all(span));
  }

  static Key key(Key prefix, long id) {
    return Keys.append(prefix, longBytes(id));
  }

  private static Key entry(long id, long epoch, long number) {
    return key(key(key(ENTRIES, id), epoch), number);
  }

  private static Key success(JobKind kind) {
    return Keys.append(SUCCESSES, (kind.name() + '\0').getBytes(StandardCharsets.UTF_8));
  }

  private static byte[] longBytes(long value) {
    return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
  }
}
