package io.massifdb.server.recovery;

import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.cluster.membership.NodeStanding;
import io.massifdb.cluster.recovery.RecoveryPlan;
import io.massifdb.cluster.recovery.Survey;
import io.massifdb.ddl.store.CatalogKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.codec.DescriptorCodec;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.recovery.RangePlan;
import io.massifdb.sqlengine.state.sequence.SequenceSkip;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// Makes the entries of the system range safe for a recovered cluster. The surviving copy may lack
/// the last writes, or there may be none, and nothing that was given out may be given out again.
public final class SystemRangeRepair {
  /// Closed timestamps lag 3 s behind the oracle, whose window reaches 3 s ahead.
  private static final long TIME_MARGIN_MILLIS = 10_000;

  private static final long OBJECT_ID_MARGIN = 100_000;
  private static final long ROW_ID_MARGIN = 1L << 40;

  private final RecoveryPlan plan;
  private final Engine engine;
  private final WriteBatch batch = new WriteBatch();

  private SystemRangeRepair(RecoveryPlan plan, Engine engine) {
    this.plan = plan;
    this.engine = engine;
  }

  /// After the store was rewritten. Does nothing on a node that does not get the system range.
  public static void apply(RecoveryPlan plan, NodeId node, Engine engine) {
    RangePlan.Part system = plan.ranges().parts().getFirst();
    if (Objects.requireNonNull(system.next()).replicaOn(node).isPresent()) {
      SystemRangeRepair repair = new SystemRangeRepair(plan, engine);
      repair.members();
      repair.raise(Keys.LAST_RANGE_ID, plan.ranges().lastRangeId());
      if (!system.complete()) {
        repair.counters(system.source() != null);
      }
      engine.write(repair.batch);
    }
  }

  private void members() {
    Set<NodeId> lost = new TreeSet<>();
    KeySpan registry = KeySpan.prefix(Keys.NODE_REGISTRY);
    try (EngineIterator it =
        engine.iterator(Family.META, registry.start().bytes(), registry.end().bytes())) {
      for (it.seekToFirst(); it.isValid(); it.next()) {
        lost.add(DescriptorCodec.decodeNode(it.value()).id());
      }
    }
    for (NodeDescriptor member : plan.members()) {
      if (lost.add(member.id())) {
        put(Keys.nodeRegistry(member.id()), DescriptorCodec.encode(member));
      }
    }
    lost.removeAll(plan.survivors());
    lost.forEach(node -> put(Keys.nodeStanding(node), NodeStanding.RETIRED.encode()));
    // A survivor that was being decommissioned may now have the only replicas.
    plan.survivors().forEach(node -> put(Keys.nodeStanding(node), NodeStanding.ACTIVE.encode()));
  }

  private void counters(boolean survived) {
    long surveyedMillis = max(Survey::wallMillis);
    long closedMillis = plan.replicas().mapToLong(it -> it.closed().millis()).max().orElse(0);
    raise(
        Keys.ORACLE_WINDOW,
        Timestamp.ofMillis(Math.max(surveyedMillis, closedMillis + TIME_MARGIN_MILLIS)).value());
    raise(
        CatalogKeys.LAST_ID,
        Math.max(number(CatalogKeys.LAST_ID), max(Survey::lastObjectId)) + OBJECT_ID_MARGIN);
    // The shifted time exceeds any row count, and any value that an earlier recovery derived from
    // the time.
    raise(
        CatalogKeys.ROW_IDS,
        survived ? number(CatalogKeys.ROW_IDS) + ROW_ID_MARGIN : surveyedMillis << 16);
    for (Relation relation : CatalogRecovery.catalog(plan).relations()) {
      if (relation instanceof SequenceDescriptor sequence) {
        Key key = CatalogKeys.sequence(sequence.id());
        put(key, SequenceSkip.after(sequence, get(key)));
      }
    }
    // A directory is marked with a version only when that is active.
    byte[] active = get(Keys.ACTIVE_VERSION);
    int marked = (int) max(Survey::format);
    if (active == null || ByteBuffer.wrap(active).getInt() < marked) {
      put(Keys.ACTIVE_VERSION, ByteBuffer.allocate(Integer.BYTES).putInt(marked).array());
    }
  }

  private long max(ToLongFunction<Survey> value) {
    return plan.surveys().stream().mapToLong(value).max().orElseThrow();
  }

  private void raise(Key key, long least) {
    put(key, CatalogKeys.longBytes(Math.max(number(key), least)));
  }

  private long number(Key key) {
    byte[] stored = get(key);
    return stored == null ? 0 : CatalogKeys.longValue(stored);
  }

  private byte @Nullable [] get(Key key) {
    return engine.get(Family.META, key.bytes());
  }

  private void put(Key key, byte[] value) {
    batch.put(Family.META, key.bytes(), value);
  }
}
