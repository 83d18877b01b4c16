package io.massifdb.rangestore.loop;

import io.massifdb.raft.PeerProgress;
import java.util.Collection;

/// The groups of a store at one moment.
///
/// @param leaders groups that this store leads
/// @param leaderless groups whose leader it does not know
/// @param lagEntries by how many applied entries the followers of its groups are behind, together
/// @param logBytes what the shared log holds
public record RaftStatus(
    int leaders, int leaderless, int sleeping, long lagEntries, long logBytes) {
  /// Reads the groups' published state, so it wakes none of them and does not wait for the loop.
  static RaftStatus of(Collection<Group> groups, int sleeping, long logBytes) {
    int leaders = 0;
    int leaderless = 0;
    long lag = 0;
    for (Group group : groups) {
      long applied = group.handle().appliedIndex();
      GroupHandle.View view = group.handle().view();
      leaders += view.leading() ? 1 : 0;
      leaderless += view.leading() || view.leader().isPresent() ? 0 : 1;
      for (PeerProgress peer : view.progress().values()) {
        // A new leader knows nothing of a follower until that answers.
        lag += peer.match() == 0 ? 0 : Math.max(0, applied - peer.match());
      }
    }
    return new RaftStatus(leaders, leaderless, sleeping, lag, logBytes);
  }
}
