package io.massifdb.simulation;

import io.massifdb.simulation.fault.Focus;
import io.massifdb.simulation.workload.WorkloadKind;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The parameters of one run.
///
/// @param faults how long things may break, in virtual time
/// @param skipped numbers of faults that are left out, see [Nemesis]
/// @param focus [Focus#NONE] but for the hunt after a bug that needs something rare
/// @param witness is told each event of the trace, to find where two runs part; null for nobody
public record SimulationSettings(
    long seed,
    WorkloadKind workload,
    Duration faults,
    InjectedBug bug,
    Set<Integer> skipped,
    Focus focus,
    @Nullable Consumer<String> witness) {
  public static final Duration FAULTS = Duration.ofSeconds(8);

  /// The number under which lossy links, slow disks and drifting clocks can be left out.
  static final int BACKGROUND = 0;

  SimulationSettings without(Set<Integer> numbers) {
    return new SimulationSettings(seed, workload, faults, bug, numbers, focus, null);
  }

  /// The command line that runs this again.
  public String replayCommand() {
    StringBuilder command = new StringBuilder("./massif simulate --seed ").append(seed);
    if (workload != WorkloadKind.of(seed)) {
      command.append(" --workload ").append(workload);
    }
    if (!faults.equals(FAULTS)) {
      command.append(" --seconds ").append(faults.toSeconds());
    }
    if (bug != InjectedBug.NONE) {
      command.append(" --bug ").append(bug);
    }
    if (focus.equals(Focus.CHECKS) || focus.equals(Focus.DAMAGE)) {
      command.append(focus.equals(Focus.CHECKS) ? " --checks" : " --damage");
    }
    if (focus.equals(Focus.HEALTHY)) {
      command.append(" --healthy");
    }
    if (focus.equals(Focus.RETURNS)) {
      command.append(" --returns");
    }
    if (!skipped.isEmpty()) {
      command
          .append(" --skip ")
          .append(
              new TreeSet<>(skipped)
                  .stream().map(String::valueOf).collect(Collectors.joining(",")));
    }
    return command.toString();
  }
}
