package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Locality;
import io.massifdb.server.node.NodeSettings;
import io.massifdb.simulation.fault.FaultPlan;
import io.massifdb.simulation.fault.Focus;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedScheduler;
import io.massifdb.testkit.Timeline;
import io.massifdb.testkit.VirtualClock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;

/// A cluster in virtual time that only breaks when a script says so.
final class ScriptedCluster {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private final Timeline timeline;
  private final SimulatedScheduler scheduler;
  private final VirtualClock clock;
  private final SimulatedCluster cluster;

  ScriptedCluster() {
    this(Focus.NONE);
  }

  ScriptedCluster(Focus focus) {
    this(focus, 5);
  }

  ScriptedCluster(Focus focus, long seed) {
    SeededRandom random = new SeededRandom(seed);
    timeline = new Timeline(random.split("timeline"));
    scheduler = new SimulatedScheduler(timeline, "test");
    clock = new VirtualClock(timeline, scheduler);
    FaultPlan plan = FaultPlan.draw(random.split("plan"), Focus.NONE).withoutBackground();
    cluster =
        new SimulatedCluster(timeline, random.split("cluster"), plan, InjectedBug.NONE, focus);
  }

  /// So many founders, all with these settings.
  ScriptedCluster(int size, NodeSettings settings) {
    SeededRandom random = new SeededRandom(5);
    timeline = new Timeline(random.split("timeline"));
    scheduler = new SimulatedScheduler(timeline, "test");
    clock = new VirtualClock(timeline, scheduler);
    cluster = new SimulatedCluster(timeline, random.split("cluster"), size, settings);
  }

  /// Six nodes in three zones.
  ScriptedCluster(NodeSettings settings, long seed) {
    this(ZoneFaults.localities(), settings, seed);
  }

  /// A founder in each of the places.
  ScriptedCluster(List<Locality> places, NodeSettings settings, long seed) {
    SeededRandom random = new SeededRandom(seed);
    timeline = new Timeline(random.split("timeline"));
    scheduler = new SimulatedScheduler(timeline, "test");
    clock = new VirtualClock(timeline, scheduler);
    cluster =
        new SimulatedCluster(timeline, random.split("cluster"), places, settings, InjectedBug.NONE);
  }

  SimulatedCluster cluster() {
    return cluster;
  }

  /// Runs the script on a thread of the simulation, to its end.
  void play(Runnable script) {
    cluster.boot();
    assertThat(timeline.runUntil(cluster::isServing, LIMIT)).isTrue();
    AtomicBoolean ended = new AtomicBoolean();
    spawn(
        "script",
        () -> {
          script.run();
          ended.set(true);
        });
    assertThat(timeline.runUntil(() -> ended.get() || scheduler.failure() != null, LIMIT)).isTrue();
    scheduler.rethrowFailure();
  }

  void spawn(String name, Runnable work) {
    scheduler.spawn(name, work);
  }

  SimulatedClient connect(SimulatedMachine machine, String name) {
    SimulatedSqlPort port = Objects.requireNonNull(machine.sql());
    return SimulatedClient.connect(timeline, clock, name, port);
  }

  SimulatedScheduler scheduler() {
    return scheduler;
  }

  VirtualClock clock() {
    return clock;
  }

  long nanos() {
    return clock.monotonicNanos();
  }

  void sleep(Duration time) {
    try {
      clock.sleep(time);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted");
    }
  }
}
