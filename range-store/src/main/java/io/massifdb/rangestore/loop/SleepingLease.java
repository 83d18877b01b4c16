package io.massifdb.rangestore.loop;

import io.massifdb.raft.ConfigurationState;
import io.massifdb.rangestore.replication.LeaseTracker;
import java.util.SortedMap;

/// The lease of a sleeping group's leader, which the beats between stores extend. Thread-safe.
///
/// @param consents the consent of each sleeping member
/// @param sinceStamp only beats sent from then on count, because the followers were asleep by then
record SleepingLease(
    long self,
    ConfigurationState configuration,
    SortedMap<Long, Consent> consents,
    long sinceStamp) {
  /// A follower's confirmation that it sleeps.
  ///
  /// @param incarnation the incarnation of the follower's store; a later one knows nothing of the
  ///   promise
  /// @param stamp the stamp of the heartbeat that the follower answered
  record Consent(NodeLink link, long incarnation, long stamp) {
    long latestStamp(long sinceStamp) {
      NodeLink.Acknowledged heard = link.acknowledged();
      boolean counts = heard.incarnation() == incarnation && heard.stamp() >= sinceStamp;
      return counts ? Math.max(stamp, heard.stamp()) : stamp;
    }
  }

  long quorumNanos(long nowNanos) {
    return LeaseTracker.quorumNanos(
        configuration, member -> member == self ? nowNanos : acknowledgedBy(member));
  }

  private long acknowledgedBy(long member) {
    Consent consent = consents.get(member);
    return consent == null ? LeaseTracker.NEVER : consent.latestStamp(sinceStamp);
  }
}
