package io.massifdb.importer;

import java.util.List;

/// Finds the tables that must not be published. For most of them PostgreSQL would refuse the
/// application's UPDATE and DELETE from then on.
final class ReplicaIdentities {
  /// Since this version, an identity must not hold a generated column that is not published. A
  /// virtual one is never published, and a subscriber refuses a stored one that it generates
  /// itself.
  private static final int STRICT_SINCE = 18;

  /// The index `i` is the replica identity of `c`.
  private static final String IDENTITY_INDEX =
      """
      i.indrelid = c.oid AND i.indisvalid AND i.indimmediate
        AND CASE relreplident WHEN 'd' THEN i.indisprimary WHEN 'i' THEN i.indisreplident END\
      """;

  private ReplicaIdentities() {}

  static void check(Server source, Report report) throws ImportException {
    boolean strict = source.majorVersion() >= STRICT_SINCE;
    for (List<String> row :
        source.rows(
            """
            SELECT c.oid::regclass::text, relreplident = 'f',
              EXISTS (SELECT FROM pg_index i WHERE %1$s),
              EXISTS (SELECT FROM pg_index i JOIN pg_attribute a ON a.attrelid = i.indrelid
                AND a.attnum = ANY (i.indkey[0:i.indnkeyatts - 1]) WHERE a.attgenerated <> '' AND %1$s),
              EXISTS (SELECT FROM pg_attribute WHERE attrelid = c.oid AND attgenerated <> '' AND NOT attisdropped)
            %2$s AND relkind = 'r' AND relpersistence = 'p' ORDER BY 1\
            """
                .formatted(IDENTITY_INDEX, source.scope().relations()))) {
      String table = row.get(0);
      boolean full = row.get(1).equals("t");
      boolean indexed = row.get(2).equals("t");
      boolean fullWouldHarm = strict && row.get(4).equals("t");
      String byIndex =
          "give it a primary key without generated columns and REPLICA IDENTITY DEFAULT, or such a"
              + " unique index and REPLICA IDENTITY USING INDEX";
      String byAll = "run ALTER TABLE " + table + " REPLICA IDENTITY FULL";
      String harm = "so its UPDATE and DELETE would fail at the source once it is published";
      if (full && fullWouldHarm) {
        report.block(
            "table %s has a generated column in its replica identity, which is the whole row, %s; %s"
                .formatted(table, harm, byIndex));
      } else if (!full && !indexed) {
        report.block(
            "table %s has no replica identity, %s; %s"
                .formatted(
                    table, harm, fullWouldHarm ? byIndex : "add a primary key, or " + byAll));
      } else if (row.get(3).equals("t")) {
        report.block(
            "the replica identity of table %s has a generated column, %s; %s"
                .formatted(
                    table,
                    strict ? harm : "which PostgreSQL does not send",
                    strict ? byIndex : byAll));
      }
    }
  }
}
