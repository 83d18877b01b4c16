package io.massifdb.fuzzer.interleaving;

import io.massifdb.fuzzer.compare.CrossContents;
import io.massifdb.fuzzer.compare.CrossDifference;
import io.massifdb.fuzzer.compare.Server;
import io.massifdb.fuzzer.interleaving.InterleavingTrace.Event;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

/// The invariants of an interleaving at every isolation level, whichever transactions waited or
/// aborted.
final class InterleavingInvariants {
  static final String INCREMENT = "UPDATE counter SET n = n + 1 WHERE id = 1";

  private static final String UNCOVERED =
      "SELECT id + 0 FROM booking b WHERE (during <@ (SELECT range_agg(during) FROM term"
          + " WHERE room = b.room)) IS NOT TRUE";

  private InterleavingInvariants() {}

  static void check(Server massif, Interleaving tested, InterleavingTrace trace)
      throws CrossDifference {
    for (Event event : trace.events()) {
      if (event.state().matches("(08|57|XX).*")) {
        throw new CrossDifference(
            "invariant: a statement ends with " + event.state(),
            event.step().text() + "\n" + event.outcome().text());
      }
    }
    List<String> tables =
        InterleavingSchema.names(tested).stream()
            .filter(
                name -> !name.equals("item_view") && !trace.rows().contains(name + " ERROR 42P01"))
            .toList();
    for (String table : tables) {
      if (table.equals("child") || table.equals("loose")) {
        requireNoOrphan(massif, table);
      }
    }
    if (tables.contains("booking")) {
      CrossDifference.requireEqual(
          "invariant: a period that is not covered",
          "the foreign key",
          List.of(),
          "the table",
          CrossDifference.require(massif, UNCOVERED));
    }
    if (tested.mentions(INCREMENT)) {
      int acknowledged =
          IntStream.range(0, Interleaving.CONNECTIONS_MAX).map(it -> increments(trace, it)).sum();
      CrossDifference.requireEqual(
          "invariant: acknowledged increments",
          "the answers",
          List.of(Integer.toString(acknowledged)),
          "the counter",
          CrossDifference.require(massif, "SELECT n + 0 FROM counter"));
    }
    CrossContents.check(massif, tables, "invariant: CHECK TABLE");
  }

  private static void requireNoOrphan(Server massif, String table) throws CrossDifference {
    List<String> orphans =
        CrossDifference.require(
            massif,
            "SELECT id + 0 FROM "
                + table
                + " WHERE p IS NOT NULL AND p NOT IN (SELECT id FROM parent)");
    String keys =
        "SELECT 1 FROM pg_constraint WHERE contype = 'f' AND convalidated AND conrelid = '"
            + table
            + "'::regclass";
    if (!orphans.isEmpty() && !CrossDifference.require(massif, keys).isEmpty()) {
      throw new CrossDifference(
          "invariant: an orphan under a validated key", "ids in " + table + ": " + orphans);
    }
  }

  /// How many increments a connection was told are committed.
  private static int increments(InterleavingTrace trace, int connection) {
    int committed = 0;
    int pending = 0;
    boolean inBlock = false;
    Deque<Integer> savepoints = new ArrayDeque<>();
    for (Event event : trace.events()) {
      if (event.step().connection() != connection) {
        continue;
      }
      String sql = event.step().sql();
      switch (event.state().isEmpty() ? sql : "ROLLBACK") {
        case INCREMENT -> pending++;
        case "ROLLBACK" -> pending = 0;
        case "SAVEPOINT s" -> savepoints.push(pending);
        case "RELEASE s" -> savepoints.pop();
        case "ROLLBACK TO s" -> pending = savepoints.element();
        default -> {}
      }
      inBlock = sql.equals("BEGIN") || (inBlock && !InterleavingPrepared.endsBlock(sql));
      if (!inBlock) {
        committed += pending;
        pending = 0;
      }
    }
    return committed;
  }
}
