package io.massifdb.importer;

import io.massifdb.importer.ImportState.Phase;
import java.time.Duration;
import java.util.List;

/// Stops the source's writers, takes their last changes, and hands the database to the target.
///
/// One commit at the target decides. A failure before it opens the source again; after it, only
/// cleaning up remains.
final class CutOver {
  /// How long the source's sessions may take to end, the target to apply their last changes, and
  /// its readers to release a table.
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  /// A node that hangs must not keep the source closed.
  private static final Duration ANSWER_WAIT_MAX = Duration.ofSeconds(60);

  private final Servers servers;
  private final ImportState state;
  private final Replication replication;
  private final Gate gate;
  private final Output out;

  CutOver(Servers servers, ImportState state, Replication replication, Gate gate, Output out) {
    this.servers = servers;
    this.state = state;
    this.replication = replication;
    this.gate = gate;
    this.out = out;
  }

  /// @param comparedColumns [SchemaFingerprint#columnVersions] from before the checksums
  void run(Globals globals, String comparedColumns) throws ImportException {
    Server target = servers.target();
    SchemaFingerprint schema = state.schema();
    List<String> lateStatements = state.atCutOver();
    // Whatever can fail or take long without a pause comes first.
    target.run("BEGIN");
    globals.synchronize(target, state, out::line);
    target.run("COMMIT");
    replication.catchUp();
    new Unreplicated(servers).refreshMaterializedViews(out);
    gate.requireNoPreparedTransaction();
    replication.verifyHealth();
    state.enter(Phase.CLOSING);
    replication.catchUp();

    Thread hook = new Thread(() -> gate.interrupt(out));
    Runtime.getRuntime().addShutdownHook(hook);
    try {
      target.limitWaits(ANSWER_WAIT_MAX);
      pause(globals, schema, comparedColumns, lateStatements);
      target.limitWaits(Duration.ZERO);
    } finally {
      gate.reopen(out);
      try {
        Runtime.getRuntime().removeShutdownHook(hook);
      } catch (IllegalStateException _) {
        // The hook is running.
      }
    }
  }

  private void pause(
      Globals globals,
      SchemaFingerprint schema,
      String comparedColumns,
      List<String> lateStatements)
      throws ImportException {
    Server target = servers.target();
    Unreplicated unreplicated = new Unreplicated(servers);
    String own = servers.source().value("SELECT pg_backend_pid()");
    out.line("Cutting over: closing the source's database to all clients");
    Stopwatch paused = new Stopwatch();
    int ended = gate.close(own, PATIENCE);
    gate.requireNoPreparedTransaction();
    schema.verify(servers.source());
    if (!SchemaFingerprint.columnVersions(servers.source()).equals(comparedColumns)) {
      throw new ImportException("a column was altered after the checksums were compared", "", true);
    }
    if (!replication.awaitApplied(PATIENCE)) {
      throw new ImportException(
          "the target has not applied the last changes in " + paused.seconds());
    }
    int sequences = unreplicated.setSequences();

    target.run("BEGIN; SET LOCAL lock_timeout = " + PATIENCE.toMillis());
    globals.synchronize(target, state, out::line);
    int unlogged = unreplicated.copyUnloggedTables();
    long largeObjects = unreplicated.copyLargeObjects();
    for (String statement : lateStatements) {
      target.run(statement);
    }
    state.enter(Phase.SWITCHED);
    gate.seal(own);
    target.run("COMMIT");
    out.line("The target has every change. Point the application at it now");
    out.line(
        "Writes paused for %s: ended %s, set %s, copied %s and %s"
            .formatted(
                paused.seconds(),
                Output.count(ended, "session"),
                Output.count(sequences, "sequence"),
                Output.count(unlogged, "unlogged table"),
                Output.count(largeObjects, "large object")));
  }
}
