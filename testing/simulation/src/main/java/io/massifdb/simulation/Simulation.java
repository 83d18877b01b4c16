package io.massifdb.simulation;

import io.massifdb.cluster.repair.CheckOutcome;
import io.massifdb.cluster.repair.Repairs;
import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.admission.AdmissionSettings;
import io.massifdb.server.node.NodeSettings;
import io.massifdb.simulation.fault.Fault;
import io.massifdb.simulation.fault.FaultPlan;
import io.massifdb.simulation.fault.Focus;
import io.massifdb.simulation.workload.InvariantViolation;
import io.massifdb.simulation.workload.WorkloadKind;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedScheduler;
import io.massifdb.testkit.Timeline;
import io.massifdb.testkit.VirtualClock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One run:
///
/// ```
/// boot, first catalog, tables      without faults
/// faults                           clients work, the nemesis breaks things: safety is judged
/// everything heals                 every client must get something done: liveness is judged
/// final check                      everything is read, histories are judged, replicas compared
/// ```
///
/// All on the calling thread; needs [SimulatedScheduler#isAvailable].
public final class Simulation {
  private static final Duration BOOT_LIMIT = Duration.ofMinutes(1);

  /// A slow client that pages through a long list can think for minutes in one transaction.
  private static final Duration THINKING_LIMIT = Duration.ofSeconds(30);

  private static final Duration PROGRESS_LIMIT = Duration.ofSeconds(30);
  private static final Duration END_LIMIT = Duration.ofMinutes(2);
  private static final Duration SETTLE_LIMIT = Duration.ofMinutes(1);
  private static final Duration LOOK = Duration.ofMillis(250);

  /// A run with bounded stalls lasts until its detours end, and a busy bank would make it costly.
  private static final int STALLS_LEISURE = 15;

  private final SimulationSettings settings;
  private final Timeline timeline;
  private final SimulatedCluster cluster;
  private final Nemesis nemesis;
  private final ZoneFaults zoneFaults;
  private final StallTrial stalls;
  private final SimulatedScheduler scheduler;
  private final Crew crew;
  private final Probes probes = new Probes();

  /// These workloads lock or change tables all the time. With a short catalog lease, the usual
  /// faults last long enough for an eviction.
  private static final Set<WorkloadKind> WAIT_FOR_GATEWAYS =
      Set.of(
          WorkloadKind.MUTEX,
          WorkloadKind.PREPARED_MIX,
          WorkloadKind.MIGRATIONS,
          WorkloadKind.LOCAL_READS,
          WorkloadKind.CATALOG,
          WorkloadKind.DDL_COLUMNS,
          WorkloadKind.TRUNCATE);

  private Simulation(SimulationSettings settings) {
    this.settings = settings;
    SeededRandom random = new SeededRandom(settings.seed());
    timeline = new Timeline(random.split("timeline"));
    timeline.setWitness(settings.witness());
    Focus faults = boundsStalls() ? settings.focus() : settings.focus().ofSeed(settings.seed());
    FaultPlan drawn = FaultPlan.draw(random.split("plan"), faults);
    if (settings.seed() >= Focus.RECORDED_SEEDS && random.split("distance").chance(0.15)) {
      drawn = drawn.withDistantNodes();
    }
    FaultPlan plan =
        isHealthy() || settings.skipped().contains(SimulationSettings.BACKGROUND)
            ? drawn.withoutBackground()
            : drawn;
    Focus focus =
        settings.workload().writesMuch()
            ? settings.focus().with(Focus.TinyLimit.WRITE_BUFFER)
            : settings.focus();
    if (settings.workload() == WorkloadKind.CHANGES) {
      focus = focus.with(Focus.TinyLimit.VERSIONS);
      focus = random.split("buffer").chance(0.5) ? focus.with(Focus.TinyLimit.WRITE_BUFFER) : focus;
    }
    if (fillsDisks()) {
      focus = focus.with(Focus.TinyLimit.RESERVE, Focus.TinyLimit.VERSIONS);
    }
    if (WAIT_FOR_GATEWAYS.contains(settings.workload()) && random.split("evictions").chance(0.5)) {
      focus = focus.with(Focus.TinyLimit.CATALOG_LEASE);
    }
    // Shared calls add waits, which would move the seeds that are known to find injected bugs.
    if (settings.bug() == InjectedBug.NONE && random.split("oracle calls").chance(0.3)) {
      focus = focus.with(Focus.TinyLimit.ORACLE_CALLS);
    }
    StallTrial.Kind single = StallTrial.drawKind(random.split("single fault"));
    if (boundsStalls()) {
      cluster =
          new SimulatedCluster(
              timeline,
              random.split("cluster"),
              Collections.nCopies(StallTrial.drawSize(single, random.split("size")), Locality.NONE),
              TinyLimits.withOracleCalls(
                  NodeSettings.DEFAULT.withAdmission(AdmissionSettings.forProcessors(2)),
                  random,
                  focus),
              settings.bug());
    } else if (hasZones()) {
      cluster =
          new SimulatedCluster(
              timeline,
              random.split("cluster"),
              ZoneFaults.localities(),
              ZoneFaults.sensitiveToLoad(
                  TinyLimits.draw(random.split("limits"), focus.with(Focus.TinyLimit.ALLOCATOR))),
              settings.bug());
    } else {
      cluster =
          new SimulatedCluster(timeline, random.split("cluster"), plan, settings.bug(), focus);
    }
    // Encryption adds syncs, which would move the seeds that are known to find planted bugs.
    if (settings.bug() == InjectedBug.NONE && random.split("encryption").chance(0.2)) {
      cluster.encrypt();
    }
    if (fillsDisks()) {
      cluster.useDisksThatFillUp(random.split("free space"));
    } else if (settings.seed() >= Focus.RECORDED_SEEDS
        && !boundsStalls()
        && !isHealthy()
        && random.split("small disks").chance(0.15)) {
      cluster.useSmallDisks(random.split("free space"));
    }
    if (plan.has(Fault.NEW_ADDRESSES)) {
      cluster.routeByAddresses();
    }
    scheduler = new SimulatedScheduler(timeline, "world");
    VirtualClock clock = new VirtualClock(timeline, scheduler);
    crew =
        new Crew(
            cluster,
            timeline,
            scheduler,
            clock,
            random.split("clients"),
            settings.workload().draw(random.split("workload"), isHealthy()),
            settings.focus());
    zoneFaults = new ZoneFaults(cluster, clock, random.split("zones"));
    stalls = new StallTrial(single, cluster, timeline, scheduler, clock, random.split("stalls"));
    nemesis =
        new Nemesis(
            cluster, crew, plan, settings.skipped(), clock, random.split("nemesis"), timeline);
    cluster
        .network()
        .setListener((from, channel, payload) -> {
          probes.received(channel, payload);
          nemesis.received(from, channel, payload);
        });
  }

  /// Runs a seed to its end.
  public static Outcome run(SimulationSettings settings) {
    Simulation simulation = new Simulation(settings);
    String failure = null;
    try {
      simulation.play();
    } catch (InvariantViolation e) {
      failure = e.getMessage();
    }
    return simulation.outcome(failure);
  }

  private void play() {
    cluster.boot();
    until(cluster::isServing, BOOT_LIMIT, "the cluster does not start");
    crew.prepare();
    until(crew::isReady, BOOT_LIMIT, "the tables cannot be created");
    if (boundsStalls()) {
      stalls.prepare();
      until(stalls::isReady, BOOT_LIMIT, "the table of the timed clients cannot be created");
    }
    crew.start(boundsStalls() ? STALLS_LEISURE : 1);
    if (boundsStalls()) {
      stalls.start();
    } else {
      scheduler.spawn("nemesis", nemesis::run);
    }
    if (hasZones() && !isHealthy()) {
      scheduler.spawn("zone faults", zoneFaults::run);
    }
    withFaults();
    zoneFaults.stop();
    nemesis.stop();
    timeline.note("nemesis", "everything heals", 0);
    cluster.heal();
    if (boundsStalls()) {
      stalls.stop();
      until(stalls::hasEnded, END_LIMIT, "a detour outlasts the fault, or a timed client hangs");
    }
    List<Integer> before = crew.progress();
    if (!timeline.runUntil(() -> isBroken() || crew.hasProgressed(before), THINKING_LIMIT)) {
      crew.stopThinking();
    }
    until(
        () -> crew.hasProgressed(before),
        PROGRESS_LIMIT,
        "no progress after everything was healed: transactions before " + before);
    crew.stop();
    until(crew::hasEnded, END_LIMIT, "clients hang");
    AtomicBoolean checked = new AtomicBoolean();
    crew.finish(() -> checked.set(true));
    until(checked::get, END_LIMIT, "the final check does not come to an end");
    if (settings.focus().faults().contains(Fault.DAMAGE)) {
      until(
          () -> ReplicaDamage.isRepaired(cluster), END_LIMIT, "damaged replicas are not replaced");
    } else if (ofAllChecks(Repairs::differences) > 0) {
      throw new InvariantViolation("checksums differed although nothing was damaged");
    }
    if (hasZones()) {
      // A decommission that is still being retried would undo the check's recommission.
      until(
          () -> cluster.machines().stream().noneMatch(SimulatedMachine::isSettingAStanding),
          END_LIMIT,
          "a decommission does not come to an end");
      new PlacementCheck(cluster).awaitRest(timeline, this::judge);
    }
    try {
      until(() -> ReplicaComparison.isSettled(cluster), SETTLE_LIMIT, "replicas do not catch up");
    } catch (InvariantViolation e) {
      throw new InvariantViolation(e.getMessage() + " " + ReplicaComparison.positions(cluster));
    }
    String difference = ReplicaComparison.difference(cluster);
    if (difference != null) {
      throw new InvariantViolation(difference);
    }
  }

  private int ofAllChecks(ToLongFunction<Repairs> count) {
    return (int)
        cluster.machines().stream().flatMap(it -> it.repairs().stream()).mapToLong(count).sum();
  }

  /// With a focus, the workload is the bank under the nemesis.
  private boolean boundsStalls() {
    return settings.workload() == WorkloadKind.STALLS && settings.focus().equals(Focus.NONE);
  }

  private boolean fillsDisks() {
    return settings.workload() == WorkloadKind.FULL_DISKS && !isHealthy();
  }

  private boolean hasZones() {
    return settings.workload() == WorkloadKind.PLACEMENT;
  }

  private boolean isHealthy() {
    return settings.focus().equals(Focus.HEALTHY);
  }

  private void withFaults() {
    Duration left = settings.faults();
    while (left.isPositive()) {
      var _ = timeline.runUntil(this::isBroken, LOOK);
      judge();
      probes.look(cluster);
      left = left.minus(LOOK);
    }
  }

  private void until(BooleanSupplier condition, Duration limit, String otherwise) {
    boolean reached = timeline.runUntil(() -> isBroken() || condition.getAsBoolean(), limit);
    judge();
    probes.look(cluster);
    if (!reached) {
      throw new InvariantViolation(
          otherwise + ", " + crew.progress() + SilentRanges.describe(cluster));
    }
  }

  private boolean isBroken() {
    return scheduler.failure() != null || cluster.trouble() != null;
  }

  private void judge() {
    String trouble = cluster.trouble();
    if (trouble != null) {
      throw new InvariantViolation(trouble);
    }
    Throwable failure = scheduler.failure();
    if (failure != null) {
      throw new InvariantViolation(
          failure instanceof InvariantViolation violation
              ? String.valueOf(violation.getMessage())
              : Failures.text(failure));
    }
  }

  private Outcome outcome(@Nullable String failure) {
    int lives = cluster.machines().stream().mapToInt(SimulatedMachine::lives).sum();
    probes.count(Probe.RESTART, lives - cluster.machines().size());
    probes.count(Probe.CHECKSUMS_AGREED, ofAllChecks(it -> it.checks(CheckOutcome.CONSISTENT)));
    probes.count(Probe.REPLICA_REPLACED, ofAllChecks(it -> it.checks(CheckOutcome.REPAIRED)));
    cluster.machines().forEach(machine -> machine.countProbes(probes));
    probes.count(Probe.DISK_FULL, crew.refusedForSpace());
    probes.count(Probe.ABORTED, crew.aborted());
    probes.count(Probe.UNKNOWN_OUTCOME, crew.unknown());
    probes.count(Probe.LEASE_TRANSFER, cluster.transfers());
    return new Outcome(
        settings,
        Optional.ofNullable(failure),
        timeline.traceHash(),
        new Outcome.Statistics(
            timeline.steps(),
            timeline.nowNanos() / 1_000_000,
            crew.committed(),
            crew.aborted(),
            crew.unknown()),
        probes.counts(),
        Stream.concat(nemesis.inflicted().stream(), stalls.inflicted().stream()).toList(),
        nemesis.numbers());
  }
}
