package io.massifdb.simulation.workload;

import io.massifdb.testkit.SeededRandom;
import java.util.List;
import java.util.stream.Stream;

/// Runs another workload, and commits most of its transactions by PREPARE TRANSACTION and COMMIT
/// PREPARED. All that the other checks must still hold.
final class PreparedWorkload implements Workload {
  private final Workload inner;
  private final TwoPhaseCommits manager;
  private final PairInserts pairs = new PairInserts();
  private final double shareOfPairs;

  /// A commit is reopened (R18) only if it has waited for half a second. So in some runs the
  /// clients mostly insert pairs, and the manager is slow.
  PreparedWorkload(Workload inner, SeededRandom random) {
    boolean blocksCommits = random.split("pairs").chance(0.3);
    this.inner = inner;
    this.manager = new TwoPhaseCommits(blocksCommits ? 0.9 : 0.15);
    this.shareOfPairs = blocksCommits ? 0.9 : 0.25;
  }

  @Override
  public List<String> setup() {
    return Stream.concat(inner.setup().stream(), PairInserts.SETUP.stream()).toList();
  }

  @Override
  public void prepare(Actor actor) {
    inner.prepare(actor);
  }

  @Override
  public void act(Actor actor) {
    actor.commitThrough(manager);
    if (actor.random().chance(0.15)) {
      var _ = manager.recover(actor);
    }
    if (actor.random().chance(shareOfPairs)) {
      pairs.act(actor);
    } else {
      inner.act(actor);
    }
  }

  @Override
  public String split(SeededRandom random) {
    return inner.split(random);
  }

  @Override
  public boolean finish(Actor actor) {
    return manager.recover(actor) && pairs.check(actor) && inner.finish(actor);
  }

  @Override
  public void judge() {
    inner.judge();
  }
}
