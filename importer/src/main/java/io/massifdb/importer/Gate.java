package io.massifdb.importer;

import java.time.Duration;
import java.util.List;

/// Keeps all clients out of the source's database.
///
/// A read-only default would not do, since any client can override it, and a connection limit does
/// not bind superusers. Thread safe, for the hook that runs at Ctrl-C.
final class Gate {
  private static final Duration POLL = Duration.ofMillis(10);

  /// Each closing ends the application's sessions, so one command does not try for ever.
  private static final int CLOSINGS_MAX = 3;

  private final Server admin;
  private final String database;
  private boolean mayReopen;
  private boolean interrupted;
  private int closings;

  /// @param admin a session with another database, as PostgreSQL demands
  Gate(Server admin, String database) {
    this.admin = admin;
    this.database = database;
  }

  boolean isOpen() throws ImportException {
    return admin.holds("datallowconn FROM pg_database WHERE datname = " + Sql.literal(database));
  }

  /// The statement that undoes [#close].
  String opening() {
    return "ALTER DATABASE " + Sql.name(database) + " ALLOW_CONNECTIONS true";
  }

  synchronized void open() throws ImportException {
    admin.run(opening());
    mayReopen = false;
  }

  /// Refuses new sessions and ends the present ones. Returns how many it has ended.
  ///
  /// @param own the process id of the session that stays
  int close(String own, Duration patience) throws ImportException {
    synchronized (this) {
      requireRunning();
      if (++closings > CLOSINGS_MAX) {
        throw new ImportException("the cut-over has failed " + CLOSINGS_MAX + " times");
      }
      mayReopen = true;
      admin.run("ALTER DATABASE " + Sql.name(database) + " ALLOW_CONNECTIONS false");
    }
    Stopwatch waited = new Stopwatch();
    int ended = 0;
    while (true) {
      // A session that was let in just before holds a lock on the database until it is listed.
      boolean starting =
          admin.holds(
              """
              EXISTS (SELECT FROM pg_locks l JOIN pg_database d ON d.oid = l.objid
                WHERE l.classid = 'pg_database'::regclass AND l.mode = 'RowExclusiveLock'
                  AND d.datname = %s)\
              """
                  .formatted(Sql.literal(database)));
      List<String> others = admin.column("SELECT pg_terminate_backend(pid)" + others(own));
      ended = Math.max(ended, others.size());
      if (!starting && others.isEmpty()) {
        return ended;
      }
      if (waited.isPast(patience)) {
        throw new ImportException("sessions of the source have not ended in " + waited.seconds());
      }
      Stopwatch.pause(POLL);
    }
  }

  /// Autovacuum has no user, and a session that streams from a slot writes nothing.
  private String others(String own) {
    return """
     FROM pg_stat_activity a WHERE datname = %s AND pid <> %s AND usesysid IS NOT NULL
      AND NOT EXISTS (SELECT FROM pg_replication_slots WHERE active_pid = a.pid)\
    """
        .formatted(Sql.literal(database), own);
  }

  /// A prepared transaction outlives its session, and could commit after the last change was taken.
  void requireNoPreparedTransaction() throws ImportException {
    List<String> names =
        admin.column(
            "SELECT quote_literal(gid) FROM pg_prepared_xacts WHERE database = "
                + Sql.literal(database));
    if (!names.isEmpty()) {
      throw new ImportException(
          "commit or roll back the source's prepared transactions first: "
              + String.join(", ", names));
    }
  }

  /// Checks that nobody has opened the gate meanwhile. From now on [#reopen] does nothing, because
  /// the target may have taken over.
  synchronized void seal(String own) throws ImportException {
    requireRunning();
    if (isOpen() || admin.holds("EXISTS (SELECT" + others(own) + ")")) {
      throw new ImportException("somebody has opened the source during the cut-over");
    }
    mayReopen = false;
  }

  private void requireRunning() throws ImportException {
    if (interrupted) {
      throw new ImportException("interrupted");
    }
  }

  /// Lets the application back in after a cut-over that has not happened.
  synchronized void reopen(Output out) {
    if (mayReopen) {
      try {
        open();
        out.line("The cut-over did not happen, and the source accepts connections again");
      } catch (ImportException e) {
        out.line("The source is still closed (" + e.text() + "). To open it: " + opening());
      }
    }
  }

  synchronized void interrupt(Output out) {
    interrupted = true;
    reopen(out);
  }
}
