package io.massifdb.rangestore.recovery;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.raft.ConfigurationState;
import java.util.List;

/// A replica of a stopped store, after it has applied what it knows to be committed.
///
/// @param tail the rest of its log
/// @param merging it is in a merge, or its log has a merge step
/// @param closed with the usable tail applied, it has every write at or below this timestamp
public record SurveyedReplica(
    NodeId node,
    RangeDescriptor descriptor,
    long replicaId,
    ConfigurationState members,
    LogTail tail,
    boolean merging,
    Timestamp closed,
    List<UnfinishedTransaction> unfinished) {
  public RangeId range() {
    return descriptor.id();
  }

  public KeySpan span() {
    return descriptor.span();
  }
}
