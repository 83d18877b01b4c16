package io.massifdb.simulation.workload;

import io.massifdb.simulation.workload.InsertWorkload.Reading;
import io.massifdb.testkit.SeededRandom;
import java.util.List;

/// The workloads by name.
public enum WorkloadKind {
  /// Appends to lists kept as text.
  APPEND,
  /// Appends to lists that are ranges of rows: phantoms.
  RANGES,
  REGISTER,
  BANK,
  /// Each account in its own table.
  BANK_TABLES,
  /// The accounts through a secondary index.
  BANK_INDEX,
  COMMENTS,
  LONG_FORK,
  SEQUENTIAL,
  /// Counters that never go back.
  MONOTONIC,
  /// A set with removal by ranges, unique names and paging.
  SETS,
  /// The set while an index of its table comes and goes.
  DDL,
  /// The set while columns of its table come and go.
  DDL_COLUMNS,
  /// The set while its table is truncated.
  TRUNCATE,
  /// Jobs that workers take with SKIP LOCKED.
  QUEUE,
  /// Queues that delete much, read in the present and in the past.
  HISTORY,
  /// Rows that refer to others, which change and go.
  REFERENCES,
  /// Writes through triggers and GIN indexes, and races under EXCLUDE.
  PARCELS,
  /// Rows that move between partitions which come and go, with a trigger and an inverted index.
  PARTITIONS,
  /// Transactions that outgrow the write buffer, with savepoints, rollbacks and readers.
  LARGE,
  /// A table that is truncated and loaded again by ingestion.
  INGESTION,
  /// Writers, and consumers of their changes that crash and resume.
  CHANGES,
  /// Values of sequences, taken on all nodes while they are set.
  SEQUENCES,
  /// The bank, with backups and restores to chosen moments.
  BACKUP,
  /// The bank, with clones in which tables are dropped, truncated and restored.
  CLONES,
  /// The bank and a log, with another database that subscribes to them.
  SUBSCRIPTIONS,
  /// The bank in three zones, with changing zone configurations and a skewed load.
  PLACEMENT,
  /// DDL of all clients at once, on their own objects and on common ones.
  CATALOG,
  /// Counters that only advisory, table or row locks protect.
  MUTEX,
  /// Columns and tables are copied, and foreign keys added, beside writers.
  MIGRATIONS,
  /// Large statements on a table with indexes, beside small writers, readers and change streams.
  BULK,
  /// The same, with backups and restores to chosen moments.
  BULK_BACKUP,
  /// Lists and parent rows that gateways read from their own mirrors, and that are rarely written.
  LOCAL_READS,
  /// Searches of a vector index, and rows that move to the spots which they find free.
  VECTORS,
  /// The bank under a single fault, beside clients whose waits are bounded.
  STALLS,
  /// APPEND or RANGES, with most commits in two phases.
  PREPARED,
  /// One of the workloads of locks, constraints, DDL, copies and large writes, likewise.
  PREPARED_MIX,
  /// Rows that expire while they are extended, and while their jobs are paused and cancelled.
  TTL,
  /// Transactions that mostly conflict over what their clients do not see.
  REPEATS,
  /// APPEND or RANGES, while large rows fill the disks and are deleted again.
  FULL_DISKS,
  /// Appends to lists that only the filters of scans tell apart.
  FILTERS;

  /// A workload with the details drawn.
  public Workload draw(SeededRandom random, boolean readCommitted) {
    Isolation isolation = readCommitted ? Isolation.READ_COMMITTED : Isolation.draw(random);
    boolean oneSnapshot = isolation != Isolation.READ_COMMITTED;
    return switch (this) {
      case APPEND ->
          new ListWorkload(
              new TextLists(1 + random.nextInt(3), random.chance(0.5), oneSnapshot),
              isolation,
              random);
      case RANGES ->
          new ListWorkload(new RowLists(random.chance(0.5), oneSnapshot), isolation, random);
      case FILTERS -> new ListWorkload(new SlotLists(), isolation, random);
      case REGISTER -> new RegisterWorkload(isolation, random);
      case BANK, STALLS -> new BankWorkload(Banks.ONE_TABLE, isolation, random);
      case BANK_TABLES -> new BankWorkload(Banks.TABLE_EACH, isolation, random);
      case BANK_INDEX -> new BankWorkload(Banks.BY_INDEX, isolation, random);
      case COMMENTS -> new InsertWorkload(Reading.COMMENTS, isolation, random);
      case LONG_FORK -> new InsertWorkload(Reading.LONG_FORK, isolation, random);
      case SEQUENTIAL -> new InsertWorkload(Reading.SEQUENTIAL, isolation, random);
      case MONOTONIC -> new CounterWorkload(isolation, random);
      case HISTORY -> new HistoryWorkload(isolation);
      case QUEUE -> new QueueWorkload(isolation);
      case REFERENCES -> new ReferenceWorkload(isolation);
      case PARCELS -> new ParcelWorkload(isolation);
      case LARGE -> new LargeTransactionWorkload(random);
      case PARTITIONS -> new PartitionWorkload(isolation, Groups.areUsed(random));
      case CHANGES -> new ChangeWorkload(isolation, random);
      case INGESTION -> new IngestionWorkload();
      case SEQUENCES -> new SequenceWorkload(isolation, random);
      case BACKUP ->
          new BackupWorkload(new BankWorkload(Banks.draw(random), isolation, random), random);
      case BULK -> new BulkWorkload(readCommitted, random);
      case BULK_BACKUP -> new BackupWorkload(new BulkWorkload(readCommitted, random), random);
      case CLONES -> new CloneWorkload(isolation, random);
      case SUBSCRIPTIONS -> new SubscriptionWorkload(isolation, random);
      case PLACEMENT -> new PlacementWorkload(isolation, random);
      case CATALOG -> new CatalogWorkload(isolation);
      case LOCAL_READS -> new LocalReadsWorkload(isolation, random);
      case PREPARED -> inTwoPhases(List.of(APPEND, RANGES), random, readCommitted);
      case PREPARED_MIX ->
          inTwoPhases(
              List.of(
                  REFERENCES,
                  MUTEX,
                  DDL,
                  PARCELS,
                  PARTITIONS,
                  LOCAL_READS,
                  MIGRATIONS,
                  BANK_INDEX,
                  QUEUE,
                  LARGE,
                  TRUNCATE,
                  DDL_COLUMNS),
              random,
              readCommitted);
      case FULL_DISKS ->
          new FullDiskWorkload(
              (random.chance(0.5) ? APPEND : RANGES).draw(random, readCommitted), !readCommitted);
      case TTL -> new TtlWorkload(isolation, random);
      case VECTORS -> new VectorWorkload(isolation, random);
      case MUTEX -> new MutexWorkload();
      case REPEATS -> new RepeatWorkload(random);
      case MIGRATIONS ->
          new MigrationWorkload(random.chance(0.5) ? Isolation.READ_COMMITTED : isolation);
      case SETS -> new SetWorkload(SetWorkload.Changes.NONE);
      case DDL -> new SetWorkload(SetWorkload.Changes.INDEXES);
      case DDL_COLUMNS -> new SetWorkload(SetWorkload.Changes.COLUMNS);
      case TRUNCATE -> new SetWorkload(SetWorkload.Changes.TRUNCATE);
    };
  }

  private static Workload inTwoPhases(
      List<WorkloadKind> kinds, SeededRandom random, boolean readCommitted) {
    return new PreparedWorkload(
        kinds.get(random.nextInt(kinds.size())).draw(random, readCommitted), random);
  }

  /// Whether the workload needs a write buffer that a few rows fill.
  public boolean writesMuch() {
    return this == LARGE || this == INGESTION || this == BULK || this == BULK_BACKUP;
  }

  /// The workload of a seed when none is asked for.
  public static WorkloadKind of(long seed) {
    WorkloadKind[] all = values();
    return all[(int) Math.floorMod(seed, (long) all.length)];
  }
}
