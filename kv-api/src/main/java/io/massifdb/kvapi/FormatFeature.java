package io.massifdb.kvapi;

/// Everything that nodes of an older format version cannot read, with the version that added it.
///
/// A node stores or sends a feature only once its version is active in the cluster, so that the
/// previous release can run beside it and a rollback stays possible. Code checks for features;
/// version numbers appear only here. The constants are ordered by version, and the last one sets
/// the newest version of this build.
public enum FormatFeature {
  /// The formats that every node compatible with this build understands.
  BASE(2),
  /// Descriptors as Protocol Buffers messages, and the log of DDL commits.
  CATALOG_LOG(3),
  SHUFFLES(4),
  CLUSTER_SETTINGS(5),
  /// Zone configurations, and balancing by load.
  PLACEMENT(5),
  /// Holds on history, and reads of changes.
  HISTORY(5),
  /// Publications, replication slots and the type `pg_lsn`.
  CHANGE_STREAMS(5),
  /// Backups, restores and their jobs.
  BACKUPS(5),
  BACKUP_SCHEDULES(5),
  /// The channel REPAIR and its system keys.
  REPAIR(5),
  /// The lock modes FOR KEY SHARE and FOR NO KEY UPDATE.
  KEY_LOCKS(6),
  /// Routines, triggers, partitions, policies, inverted indexes and defaults of views: the fields
  /// of descriptors with numbers from 140 on.
  APPLICATION_OBJECTS(6),
  /// Ranges, bit strings, text search and other types, their functions, collations, and keys over
  /// composite values.
  APPLICATION_TYPES(6),
  STORED_EXTENSIONS(6),
  /// Columns of a table's row type follow the changes of that table.
  TABLE_ROW_TYPES(6),
  /// Extensions and large objects name their owners by id.
  OWNERS_BY_ID(7),
  /// Transactions record the order of their changes to published tables.
  ORDERED_CHANGES(7),
  /// Rows do not store the values of index expressions.
  COMPUTED_INDEX_KEYS(7),
  /// BEGIN ATOMIC bodies that change rows or have several statements refer to objects by id.
  RESOLVED_BODIES(7),
  /// A backup schedule stores the tables that it names without their partitions.
  SCHEDULES_FOLLOW_PARTITIONS(7),
  /// Privileges on types and languages, and those that owners have revoked from themselves.
  REVOCABLE_DEFAULTS(7),
  /// A domain over a domain names its base.
  BASE_DOMAINS(7),
  /// Any field of a descriptor with a number from 1000 to 1999.
  DESCRIPTOR_FIELDS_FROM_1000(7),
  /// Databases, schemas, relations, publications and text search objects store their owner's id.
  DESCRIPTOR_OWNERS_BY_ID(8),
  /// An index keeps the names of its columns when the table's columns are renamed.
  INDEX_COLUMN_NAMES(8),
  /// Any field of a descriptor with a number from 2000 to 2999.
  DESCRIPTOR_FIELDS_FROM_2000(8),

  /// Row locks that depend on whether the row exists, and that are weakened again.
  CONDITIONAL_ROW_LOCKS(9),

  /// A new leaseholder asks the gateways for their row locks, and commits confirm theirs.
  RECLAIMED_ROW_LOCKS(9),

  /// Only lock queues guard tables and advisory locks. Older nodes also need fences and key locks.
  LOCK_QUEUES(9),

  /// A transaction with many row locks turns them into intents without values.
  LOCK_INTENTS(10),

  /// A partition whose DETACH CONCURRENTLY is pending, and any field of a descriptor with a number
  /// from 3000 to 3999.
  PENDING_DETACH(11),
  /// Tables of any size share ranges, which older nodes would split again.
  LARGE_RANGES(11),

  /// Leases gather on a home node. An older leaseholder does not report the load that keeps them.
  HOME_NODES(11),

  /// A row that moves away from its key leaves a deletion under a reserved index id.
  MOVE_TRACES(11),

  /// The catalog's entry for a dropped table ends in a mark.
  MARKED_DROPPED_TABLES(11),

  /// A gateway announces its commits to the leaseholders, whose writers leave receipts.
  ANNOUNCED_COMMITS(11),

  /// Every session holds a weak lock on its database, so a COPY can tell that it is the only user.
  SESSION_PRESENCE(11),

  /// Index jobs have the same records as other jobs, so users can pause and cancel them.
  INDEX_JOBS(12),

  /// Any field of a descriptor with a number from 4000 on.
  DESCRIPTOR_FIELDS_FROM_4000(13),

  /// Subscriptions, their jobs and their positions.
  SUBSCRIPTIONS(13),

  /// Restores that read the cluster's own history, rename their targets or bind them to live
  /// objects.
  HISTORY_RESTORES(13),

  /// Functions that tools for PostgreSQL call, and that version 12 lacks.
  TOOL_FUNCTIONS(13),

  /// A node encrypts the files of its data directory.
  ENCRYPTED_STORES(14),

  /// A command makes the existing start of a range a manual split point.
  KEPT_BOUNDARIES(14),

  /// Descriptor fields from 5000: a table records the version of ICU that computed its expressions.
  /// Also the statements and functions that deal with a new version of ICU.
  COLLATION_VERSIONS(14),

  /// One entry holds many sorted intents of a transaction, and each replica resolves it from its
  /// own copy.
  INTENT_RUNS(15),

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

  /// The keys of a partition begin with the number of its tenant group, and descriptors have fields
  /// from 6000.
  TENANT_GROUPS(15),
  /// Gateways read small tables from their own copies, which a writer must revoke.
  LOCAL_READS(15),
  /// A node draws timestamps from the oracle for other nodes.
  COMBINED_DRAWS(15);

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
