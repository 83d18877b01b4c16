package io.massifdb.kvapi;

/// Everything that nodes of an older format version cannot read, with the version that added it.
///
/// A node stores or sends a feature only once its version is active in the cluster, so that the
/// previous release can run beside it and a rollback stays possible. Code checks for features;
/// version numbers appear only here. The constants are ordered by version, and the last one sets
/// the newest version of this build.
public enum FormatFeature {
  /// All that the previous release knows. It is always active while a node serves.
  BASE(14),

  /// One entry holds many sorted intents of a transaction, and each replica resolves it from its
  /// own copy.
  INTENT_RUNS(15),

  /// An intent records that it stands for a FOR UPDATE lock.
  EXCLUSIVE_INTENTS(15),

  /// Each replica moves old versions to the history from its own copy, so Raft carries no values.
  LOCAL_HISTORY_MOVES(15),

  /// A node passes on the messages between two others whose link has failed.
  MESSAGE_RELAY(15),

  /// A node keeps the queue of an advisory lock in its memory, until another one asks for it.
  KEPT_LOCKS(15),

  /// The timestamp oracle ends the catalog lease of a silent gateway early.
  GATEWAY_EVICTION(15),
  /// A gateway hands a commit over several ranges to the node that leads them all.
  DELEGATED_COMMITS(15),

  /// A leaseholder draws the snapshot of a transaction that already has an id.
  RANGE_SNAPSHOTS(15),

  /// The keys of a partition begin with the number of its tenant group.
  TENANT_GROUPS(15),
  /// Gateways read small tables from their own copies, which a writer must revoke.
  LOCAL_READS(15),
  /// A node draws timestamps from the oracle for other nodes.
  COMBINED_DRAWS(15),

  /// Definitions, values and privileges of the SQL that PostgreSQL 16 to 18 added.
  POSTGRESQL_18(15),

  /// The types, functions and indexes of the extension `vector`.
  VECTORS(15),

  /// A table names when its rows expire, and a job deletes them.
  ROW_TTL(15),

  /// A prepared transaction outlives its gateway, and any node may commit it.
  PREPARED_TRANSACTIONS(15);

  private final int version;

  FormatFeature(int version) {
    this.version = version;
  }

  public int version() {
    return version;
  }

  /// A feature of the newest version of this build. When it is active, all are.
  public static FormatFeature newest() {
    FormatFeature[] all = values();
    return all[all.length - 1];
  }

  public static FormatFeature later(FormatFeature first, FormatFeature second) {
    return second.version > first.version ? second : first;
  }
}
