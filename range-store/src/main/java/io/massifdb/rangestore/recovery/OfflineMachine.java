package io.massifdb.rangestore.recovery;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.intents.IntentLimits;
import io.massifdb.rangestore.loop.RaftLoop;
import io.massifdb.rangestore.loop.StoredGroups;
import io.massifdb.rangestore.mvcc.StoreCaches;
import io.massifdb.rangestore.replication.RangeStateMachine;
import io.massifdb.rangestore.state.Applier;
import io.massifdb.rangestore.state.Command;
import io.massifdb.rangestore.state.FirstState;
import java.util.Optional;
import java.util.function.Consumer;

/// Applies commands to the engine of a stopped store, as its replica would.
public final class OfflineMachine {
  private OfflineMachine() {}

  /// The change that a command would make to the range itself.
  ///
  /// @param members the descriptor after a membership change
  public record Change(boolean splits, boolean merges, Optional<RangeDescriptor> members) {}

  public static Change changeOf(byte[] command) {
    Command.Effects effects = Command.decode(command).effects();
    boolean splits = effects.right() != null;
    return new Change(
        splits, effects.merge() != null, Optional.ofNullable(splits ? null : effects.descriptor()));
  }

  /// @param born receives each range that a split creates on this node
  public static RangeStateMachine open(
      RangeId range, NodeId node, Engine engine, StoreCaches caches, Consumer<RangeId> born) {
    return new Applier(range, engine, caches, IntentLimits.DEFAULT, new Events(node, born));
  }

  private record Events(NodeId node, Consumer<RangeId> born) implements Applier.Listener {
    @Override
    public void splitting(RangeDescriptor right, WriteBatch into) {
      right
          .replicaOn(node)
          .ifPresentOrElse(
              own -> {
                RaftLoop.writeFirstState(right, own.replicaId(), into);
                born.accept(right.id());
              },
              () -> FirstState.deleteAll(right, into));
    }

    @Override
    public void absorbing(RangeDescriptor right, Timestamp attempt, WriteBatch into) {
      StoredGroups.absorb(right, into);
    }

    @Override
    public void intentGone(Key key) {}

    @Override
    public void runGone(KeySpan span) {}

    @Override
    public void commandApplied() {}

    @Override
    public void cleared(byte[] lower, byte[] upper) {}

    @Override
    public void split(RangeDescriptor left, RangeDescriptor right) {}

    @Override
    public void descriptorChanged(RangeDescriptor next) {}

    @Override
    public void absorbed(RangeDescriptor whole, RangeDescriptor right) {}

    @Override
    public void leadershipChanged(long term, boolean leader) {}

    @Override
    public void leaseAcquired(long term) {}

    @Override
    public void leaving() {}

    @Override
    public void destroyed() {}
  }
}
