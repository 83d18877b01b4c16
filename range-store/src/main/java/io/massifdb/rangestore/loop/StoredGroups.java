package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.codec.DescriptorCodec;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.raft.ConfigurationState;
import io.massifdb.raft.RaftConfiguration;
import io.massifdb.raft.RaftNode;
import io.massifdb.rangestore.log.GroupLog;
import io.massifdb.rangestore.replication.AppliedState;
import io.massifdb.rangestore.replication.Applier;
import io.massifdb.rangestore.replication.GroupStorage;
import io.massifdb.rangestore.replication.RangeStateMachine;
import io.massifdb.rangestore.snapshot.InstallMark;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Accesses the Raft state in an engine, for repairing a store whose loop is not running.
public final class StoredGroups {
  private static final long APPLY_BYTES = 4 << 20;

  private StoredGroups() {}

  /// How far a group's log is applied, and its members there.
  public record Applied(long replicaId, long index, long term, ConfigurationState members) {}

  public static List<RangeId> all(EngineReader engine) {
    List<RangeId> ranges = new ArrayList<>();
    try (EngineIterator it = AppliedState.all(engine)) {
      for (it.seekToFirst(); it.isValid(); it.next()) {
        ranges.add(AppliedState.rangeOf(it.key()));
      }
    }
    return ranges;
  }

  public static Optional<Applied> read(EngineReader engine, RangeId range) {
    return AppliedState.read(engine, range)
        .map(it -> new Applied(it.replicaId(), it.index(), it.term(), it.configuration()));
  }

  public static void delete(RangeId range, WriteBatch into) {
    into.delete(Family.META, AppliedState.key(range));
  }

  /// Adds to the batch that another range absorbs this one.
  public static void absorb(RangeDescriptor range, WriteBatch into) {
    delete(range.id(), into);
    into.put(Family.META, Absorptions.key(range.id()), DescriptorCodec.encode(range));
  }

  /// Returns the ranges with an interrupted snapshot installation, which the next start completes.
  public static List<RangeId> installing(Engine engine, Disk disk) {
    return InstallMark.findAll(engine, disk).stream().map(InstallMark::range).toList();
  }

  public static void completeInstallations(Engine engine, Disk disk) throws IOException {
    for (InstallMark mark : InstallMark.findAll(engine, disk)) {
      mark.complete(engine);
    }
  }

  /// Applies the log up to an index, whether that is committed or not.
  public static void apply(Engine engine, GroupLog log, RangeStateMachine machine, long upTo) {
    AppliedState state = AppliedState.read(engine, log.range()).orElseThrow();
    // The core is used only to compute membership changes.
    RaftNode core =
        new RaftNode(
            RaftConfiguration.builder(state.replicaId(), _ -> 0).applied(state.index()).build(),
            new GroupStorage(log, state));
    Applier applier =
        new Applier(log.range(), engine, machine, state, core::applyConfigurationChange);
    for (long next = state.index() + 1; next <= upTo; ) {
      next = applier.apply(log.entries(next, upTo + 1, APPLY_BYTES)).state().index() + 1;
    }
  }
}
