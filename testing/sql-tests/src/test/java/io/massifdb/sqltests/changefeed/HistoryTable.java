package io.massifdb.sqltests.changefeed;

import java.util.ArrayList;
import java.util.List;

/// A table of a generated history. Each has the columns `id`, `n` and `v`.
final class HistoryTable {
  /// An id lies in one of three bands of this width, and each partition holds one band.
  static final int BAND = 1_000_000;

  static final List<String> SCHEMA =
      List.of(
          "CREATE SCHEMA s",
          "CREATE TABLE keyed (id int PRIMARY KEY, n int, v text)",
          "CREATE TABLE keyless (id int, n int, v text)",
          "ALTER TABLE keyless REPLICA IDENTITY FULL",
          "CREATE TABLE coded (id int NOT NULL CONSTRAINT code UNIQUE, n int, v text)",
          "ALTER TABLE coded REPLICA IDENTITY USING INDEX code",
          "CREATE TABLE s.other (id int PRIMARY KEY, n int, v text)",
          "CREATE TABLE whole (id int PRIMARY KEY, n int, v text) PARTITION BY RANGE (id)",
          "CREATE TABLE low PARTITION OF whole FOR VALUES FROM (0) TO (1000000)",
          "CREATE TABLE rest PARTITION OF whole FOR VALUES FROM (1000000) TO (3000000)"
              + " PARTITION BY RANGE (id)",
          "CREATE TABLE middle PARTITION OF rest FOR VALUES FROM (1000000) TO (2000000)",
          "CREATE TABLE high (v text, n int, id int PRIMARY KEY)",
          "ALTER TABLE rest ATTACH PARTITION high FOR VALUES FROM (2000000) TO (3000000)",
          "CREATE TABLE parent (id int PRIMARY KEY, n int, v text)",
          "CREATE TABLE child (id int PRIMARY KEY, n int, v text,"
              + " parent int REFERENCES parent ON UPDATE CASCADE ON DELETE CASCADE)",
          "CREATE TABLE trail (id int, n int, v text)",
          "ALTER TABLE trail REPLICA IDENTITY FULL");

  static final List<String> TRIGGERS =
      List.of(
          "CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN"
              + " INSERT INTO trail (id, v) VALUES (coalesce(NEW.id, OLD.id), TG_WHEN || TG_OP);"
              + " RETURN coalesce(NEW, OLD); END $$",
          "CREATE TRIGGER early BEFORE INSERT OR UPDATE OR DELETE ON child"
              + " FOR EACH ROW EXECUTE FUNCTION note()",
          "CREATE TRIGGER late AFTER INSERT OR UPDATE OR DELETE ON child"
              + " FOR EACH ROW EXECUTE FUNCTION note()");

  /// The name that the table has between episodes.
  final String home;

  final int firstBand;
  final int bands;

  /// Ids that were inserted. Their rows may be gone.
  final List<Integer> ids = new ArrayList<>();

  /// The name at the point of the history that is being generated.
  String name;

  HistoryTable(String home, int firstBand, int bands) {
    this.home = home;
    this.name = home;
    this.firstBand = firstBand;
    this.bands = bands;
  }

  HistoryTable(String home) {
    this(home, 0, 3);
  }

  boolean is(String... homes) {
    return List.of(homes).contains(home);
  }

  boolean isPartitioned() {
    return is("whole", "rest");
  }

  boolean isPartition() {
    return bands < 3;
  }

  boolean isKeyless() {
    return is("keyless", "trail");
  }
}
