package io.massifdb.importer.compare;

import io.massifdb.importer.ImportException;
import io.massifdb.importer.Server;
import io.massifdb.importer.Sql;
import java.time.Duration;
import java.util.Locale;

/// Two open transactions, in which a primary and its standby show the same commits of the primary.
///
/// Both read the past. So they take no locks, which a writer or the subscription could wait for,
/// and they keep their snapshots from garbage collection for as long as they are open.
///
/// @param position they show the commits before it
/// @param applied the end of the last of these that the subscription has applied
record MatchingMoment(
    Server primary, Server standby, StreamPosition position, StreamPosition applied)
    implements AutoCloseable {

  /// Returns a moment that includes every commit which the primary has acknowledged so far.
  static MatchingMoment open(
      Server primary, Server standby, StandbyStream stream, Duration patience)
      throws ImportException {
    try (Server exporter = primary.another()) {
      // From here on this transaction keeps the primary's history, also once the slot has moved.
      beginAsOf(exporter, exporter.value("SELECT massif_cluster_time()"));
      String snapshot = exporter.value("SELECT pg_export_snapshot()");
      StandbyStream.Point point = stream.catchUp(patience);
      MatchingMoment moment =
          new MatchingMoment(
              primary.another(), standby.another(), point.position(), point.applied());
      try {
        beginAsOf(moment.standby, point.standbyTime());
        moment.primary.run(
            "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; SET TRANSACTION SNAPSHOT "
                + Sql.literal(movedTo(snapshot, point.position())));
        return moment;
      } catch (ImportException e) {
        moment.close();
        throw e;
      }
    }
  }

  private static void beginAsOf(Server session, String time) throws ImportException {
    session.run("BEGIN AS OF SYSTEM TIME " + Sql.literal(time));
  }

  /// AS OF SYSTEM TIME cannot separate the commits of one millisecond, and a standby may have only
  /// some of them. The last part of a snapshot's identifier is an exact timestamp.
  private static String movedTo(String snapshot, StreamPosition position) {
    return snapshot.substring(0, snapshot.lastIndexOf('-') + 1)
        + String.format(Locale.ROOT, "%016X", position.timestamp());
  }

  @Override
  public void close() {
    primary.close();
    standby.close();
  }
}
