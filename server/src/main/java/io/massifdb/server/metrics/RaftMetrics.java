package io.massifdb.server.metrics;

import io.massifdb.cluster.metrics.MetricSource;
import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.cluster.metrics.Scrape;
import io.massifdb.rangestore.Store;
import io.massifdb.rangestore.loop.RaftStatus;
import io.massifdb.rangestore.replication.RaftActivity;
import io.massifdb.rangestore.replication.RaftActivity.Event;
import java.util.Map;

/// The Raft groups of a store and their snapshots.
public final class RaftMetrics implements MetricSource {
  private final Store store;

  public RaftMetrics(Store store, Metrics metrics) {
    this.store = store;
    store
        .activity()
        .timeProposals(
            metrics.timer(
                "massif_raft_proposal_seconds",
                "Time from proposing a command until a quorum has it and the leader has applied"
                    + " it"));
  }

  @Override
  public void report(Scrape scrape) {
    if (scrape.wants("massif_raft")) {
      groups(scrape, store.raftStatus());
      work(scrape, store.activity());
    }
    snapshots(scrape, store.activity());
  }

  private static void groups(Scrape scrape, RaftStatus status) {
    scrape.gauge("massif_raft_leaders", "Groups that this node leads", status.leaders());
    scrape.gauge(
        "massif_raft_leaderless_groups",
        "Groups of this node whose leader it does not know",
        status.leaderless());
    scrape.gauge(
        "massif_raft_sleeping_groups", "Idle groups, which send no heartbeats", status.sleeping());
    scrape.gauge(
        "massif_raft_follower_lag_entries",
        "Entries that this node has applied as a leader and its followers lack",
        status.lagEntries());
    scrape.gauge("massif_raft_log_bytes", "Size of the Raft log's content", status.logBytes());
  }

  private static void work(Scrape scrape, RaftActivity activity) {
    scrape.counters(
        "massif_raft_proposals_total",
        "Commands that this node proposed, by what became of them",
        "outcome",
        Map.of(
            "applied", activity.count(Event.PROPOSAL_APPLIED),
            "dropped", activity.count(Event.PROPOSAL_DROPPED),
            "superseded", activity.count(Event.PROPOSAL_SUPERSEDED),
            "ambiguous", activity.count(Event.PROPOSAL_AMBIGUOUS)));
    scrape.counter(
        "massif_raft_applied_entries_total",
        "Entries that replicas of this node have applied",
        activity.count(Event.ENTRY_APPLIED));
    scrape.counters(
        "massif_raft_leadership_changes_total",
        "Times that this node won or lost the leadership of a group, hand-overs included",
        "change",
        Map.of(
            "won", activity.count(Event.LEADERSHIP_WON),
            "lost", activity.count(Event.LEADERSHIP_LOST)));
  }

  private static void snapshots(Scrape scrape, RaftActivity activity) {
    scrape.counters(
        "massif_snapshots_sent_total",
        "Snapshots of ranges that this node sent to new or lagging replicas",
        "outcome",
        Map.of(
            "ok", activity.count(Event.SNAPSHOT_SENT),
            "failed", activity.count(Event.SNAPSHOT_FAILED)));
    scrape.counter(
        "massif_snapshots_installed_total",
        "Snapshots that this node received and installed",
        activity.count(Event.SNAPSHOT_INSTALLED));
    scrape.gauge(
        "massif_snapshots_pending",
        "Snapshots that this node is sending or has queued",
        activity.snapshotsPending());
  }
}
