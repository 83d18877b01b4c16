package io.massifdb.importer;

import java.util.List;

/// The target's subscription to the import's [Slot].
final class Subscription {
  /// Stands before an error of CREATE SUBSCRIPTION.
  static final String SUBSCRIBING =
      "subscribing (if the nodes reach the source at another address, pass --source-for-nodes)";

  /// The errors that a subscription gets past by trying again.
  private static final String PASSING_STATES = "(08|40|53|57|58)...|55006";

  private final Server target;
  private final String name;

  /// @param error the one that it has not got past, or the empty text
  /// @param lasting whether that error needs a person
  record Status(boolean enabled, String error, boolean lasting, String errorTime) {}

  /// How many tables have been copied.
  record Tables(long ready, long all) {}

  Subscription(Server target, String name) {
    this.target = target;
    this.name = name;
  }

  private String own() {
    return "SELECT s.oid FROM pg_subscription s JOIN pg_database d ON d.oid = s.subdbid"
        + " WHERE d.datname = current_database() AND s.subname = '"
        + name
        + "'";
  }

  boolean exists() throws ImportException {
    return target.holds("EXISTS (" + own() + ")");
  }

  /// Also creates the slot.
  void create(String conninfo) throws ImportException {
    try {
      target.run(creation(conninfo, name));
    } catch (ImportException e) {
      throw e.during(SUBSCRIBING);
    }
  }

  /// Returns a statement that connects to the source as [#create] does, but leaves nothing there
  /// and can be rolled back. Its publication does not exist, so it needs no tables.
  String probe(String conninfo) {
    return creation(conninfo, name + "_trial")
        + " WITH (slot_name = NONE, create_slot = false, enabled = false)";
  }

  private String creation(String conninfo, String publication) {
    return "CREATE SUBSCRIPTION %s CONNECTION %s PUBLICATION %s"
        .formatted(name, Sql.literal(conninfo), publication);
  }

  void enable() throws ImportException {
    if (!status().enabled()) {
      target.run("ALTER SUBSCRIPTION " + name + " ENABLE");
    }
  }

  Status status() throws ImportException {
    List<List<String>> rows =
        target.rows(
            """
            SELECT subenabled, last_error, last_error_code, last_error_time
            FROM pg_subscription s LEFT JOIN pg_stat_subscription w ON w.subid = s.oid
            WHERE s.oid = (%s) ORDER BY last_error IS NULL\
            """
                .formatted(own()));
    if (rows.isEmpty()) {
      throw new ImportException(
          "the target's subscription " + name + " is gone; start again after --abandon");
    }
    List<String> row = rows.getFirst();
    boolean passing = row.get(1).isEmpty() || row.get(2).matches(PASSING_STATES);
    return new Status(row.get(0).equals("t"), row.get(1), !passing, row.get(3));
  }

  Tables tables() throws ImportException {
    List<String> row =
        target
            .rows(
                "SELECT count(*) FILTER (WHERE srsubstate IN ('s', 'r')), count(*) FROM pg_subscription_rel WHERE srsubid = (%s)"
                    .formatted(own()))
            .getFirst();
    return new Tables(Long.parseLong(row.get(0)), Long.parseLong(row.get(1)));
  }

  /// Leaves the slot, since the target cannot connect to a source that is closed.
  void drop() throws ImportException {
    if (exists()) {
      target.run("ALTER SUBSCRIPTION " + name + " DISABLE");
      target.run("ALTER SUBSCRIPTION " + name + " SET (slot_name = NONE)");
      target.run("DROP SUBSCRIPTION " + name);
    }
  }
}
