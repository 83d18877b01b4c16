package io.massifdb.txnlayer.coordinator;

import static io.massifdb.txnlayer.coordinator.World.bytes;
import static io.massifdb.txnlayer.coordinator.World.key;

import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.TransactionLimits;
import io.massifdb.txnlayer.cleanup.Cleanup;

/// The owners of one transaction's state in a [World], without the classes that read and commit.
final class Owners {
  final Steps steps = new Steps();
  final Statements statements;
  final Timestamps timestamps;
  final WriteSet writes;
  final ReadSet reads;
  final KnownRows known;
  final HeldLocks locks;

  Owners(World world, IsolationLevel isolation) {
    Gateway gateway =
        new Gateway(
            ModelRanges.NODE,
            world.sender,
            _ -> world.allocate(),
            world.clock,
            world.scheduler,
            world.registry,
            new Cleanup(world.sender, world.clock, world.scheduler),
            TransactionLimits.DEFAULT,
            _ -> true);
    TransactionContext context = new TransactionContext(gateway, gateway.self(), isolation, false);
    statements = new Statements(steps, context.lifecycle);
    timestamps = new Timestamps(context, statements, null);
    writes = new WriteSet(context, statements, timestamps);
    reads = new ReadSet(context, statements, steps, timestamps, writes);
    known = new KnownRows(context, timestamps, writes);
    locks = new HeldLocks(context, statements, steps, timestamps, writes, reads.guards(), known);
    beginStatement();
  }

  void beginStatement() {
    statements.begin(writes.position(), !writes.isEmpty());
    timestamps.endSnapshot();
  }

  /// Writes the key as an intent.
  void flush(String name) {
    writes.put(key(name), bytes("own"), null);
    writes.flush(locks);
  }
}
