package io.massifdb.kvapi;

/// Everything that nodes of an older format version cannot read, with the version that added it.
///
/// A node stores or sends a feature only once its version is active in the cluster, so that the
/// previous release can run beside it and a rollback stays possible. Code checks for features;
/// version numbers appear only here. The constants are ordered by version, and the last one sets
/// the newest version of this build.
public enum FormatFeature {
  /// All that the previous release knows. It is always active while a node serves.
  BASE(15),

  /// A node tells the others that its disk is scarce, so that their clean-ups wait for it.
  DISK_PRESSURE(16),

  /// A sequence's descriptor carries a RESTART through the commit.
  SEQUENCE_RESTARTS(16),

  /// An addition to a sequence lets the leaseholder serve the next ones from memory.
  SEQUENCE_WINDOWS(16),

  /// A composite type or a domain names the tables whose row types it uses.
  ROW_TYPES_IN_TYPES(16),

  /// A trigger says whether a role that did not own its table has created it.
  TRIGGER_AUTHORS(16),

  /// A stored definition names a built-in collation with `pg_catalog` if a user's has its name.
  QUALIFIED_COLLATIONS(16),

  /// The checks of a domain and the fields of a composite type keep COLLATE "C".
  ASCII_LETTERS_IN_TYPES(16),

  /// A row's stamp tells the statements of its transaction apart.
  STATEMENT_STAMPS(16),

  /// A table keeps the names of its statistics objects on expressions.
  EXPRESSION_STATISTICS(16),

  /// An index records the time zone rules that computed its entries.
  INDEX_ZONE_RULES(16),

  /// A refresh carries the filter of the scan that it validates.
  FILTERED_REFRESHES(16),

  /// A transaction's token also names the commit of its repeat.
  REPEATED_COMMITS(16),

  /// The catalog holds event triggers.
  EVENT_TRIGGERS(16),

  /// A large object has privileges.
  LARGE_OBJECT_GRANTS(16),

  /// The progress of a COPY counts the rows that its WHERE excludes.
  EXCLUDED_ROWS(16),

  /// A scan returns a sample of its table.
  TABLE_SAMPLES(16),

  /// The types `xid8` and `pg_snapshot`, and their functions.
  TRANSACTION_SNAPSHOTS(16),

  /// The extensions fuzzystrmatch, intarray, tablefunc, cube and earthdistance.
  MORE_EXTENSIONS(16),

  /// A node that is busy with DDL keeps the locks of the objects that it has created.
  LOCK_RESERVATIONS(16),
  /// One entry stands for the deletions of many rows, which a range selects by itself.
  ERASURES(16);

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
