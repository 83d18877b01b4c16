package io.massifdb.rangestore.wire;

import io.massifdb.kvapi.RangeId;
import java.util.List;

/// A heartbeat from one store to another. It replaces the Raft heartbeats of all sleeping ranges
/// that the sender leads.
///
/// @param stamp the time of sending, by the sender's clock
/// @param ended episodes that the receiver listed and that are over
public record StoreBeat(long stamp, List<Episode> ended) {
  /// One sleep of a range.
  ///
  /// @param number chosen by the leader, and unique within an incarnation of its store
  public record Episode(RangeId range, long number) {}

  /// The answer to a beat. It counts for every sleeping follower except those in `woken`.
  ///
  /// @param beaten the incarnation of the store that sent the beat
  /// @param stamp the beat's stamp
  /// @param woken episodes that the answering store ended by itself
  /// @param asleep some of the other episodes, for the leader's store to verify
  public record Answer(long beaten, long stamp, List<Episode> woken, List<Episode> asleep) {}
}
