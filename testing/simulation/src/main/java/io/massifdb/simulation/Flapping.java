package io.massifdb.simulation;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedNetwork;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/// Takes one link down and up again and again. As over TCP, what is sent meanwhile arrives late,
/// and so perhaps behind later messages that took a detour.
final class Flapping {
  private static final long PHASE_MILLIS_MIN = 50;

  private final SimulatedNetwork network;
  private final NodeId one;
  private final NodeId other;
  private final Clock clock;
  private final SeededRandom random;
  private final BooleanSupplier goesOn;
  private final int downMillisMax;
  private final int upMillisMax;

  Flapping(
      SimulatedNetwork network,
      NodeId one,
      NodeId other,
      Clock clock,
      SeededRandom random,
      BooleanSupplier goesOn) {
    this.network = network;
    this.one = one;
    this.other = other;
    this.clock = clock;
    this.random = random;
    this.goesOn = goesOn;
    this.downMillisMax = 250 << random.nextInt(5);
    this.upMillisMax = 250 << random.nextInt(4);
  }

  void start() {
    if (goesOn.getAsBoolean()) {
      network.stall(one, other);
      network.stall(other, one);
      after(downMillisMax, this::recover);
    }
  }

  private void recover() {
    network.resume(one, other);
    network.resume(other, one);
    after(upMillisMax, this::start);
  }

  private void after(int millisMax, Runnable step) {
    var _ = clock.schedule(Duration.ofMillis(PHASE_MILLIS_MIN + random.nextInt(millisMax)), step);
  }
}
