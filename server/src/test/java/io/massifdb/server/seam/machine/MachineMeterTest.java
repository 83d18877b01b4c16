package io.massifdb.server.seam.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.metrics.MetricValues;
import io.massifdb.cluster.metrics.Metrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The meter over copies of the kernel's files.
class MachineMeterTest {
  private static final String VERSION_2 =
      "30 25 0:26 / /sys/fs/cgroup rw shared:4 - cgroup2 cgroup2 rw";

  @TempDir private Path root;

  private void write(String file, String... lines) throws IOException {
    Path path = root.resolve(file);
    Files.createDirectories(path.getParent());
    Files.writeString(path, String.join("\n", lines) + "\n");
  }

  /// Four processors, each idle for these ticks.
  private void machine(long idle, String allowed) throws IOException {
    String times = " 50 0 50 " + idle + " 7 0 0 0 0 0";
    write(
        "proc/stat",
        "cpu  1 1 1 1 1",
        "cpu0" + times,
        "cpu1" + times,
        "cpu2" + times,
        "cpu3" + times);
    write("proc/self/status", "Name:\tjava", "Cpus_allowed_list:\t" + allowed);
  }

  @Test
  void onlyTheAllowedProcessorsCountAlsoWhenTheyChange() throws IOException {
    MachineMeter meter = new MachineMeter(root);
    machine(1000, "0,2-3,8-127");
    write("proc/self/io", "rchar: 9", "read_bytes: 4096");
    assertThat(meter.read()).isEqualTo(new MachineMetrics(3, 0, Double.NaN, 4096));
    machine(1100, "0,2-3,8-127");
    assertThat(meter.read().idleSeconds()).isEqualTo(3);
    machine(1200, "1-2");
    assertThat(meter.read()).isEqualTo(new MachineMetrics(2, 4, Double.NaN, 4096));
  }

  @Test
  void theTightestLimitAboveTheProcessCountsWithAllThatRunsUnderIt() throws IOException {
    machine(1000, "0-3");
    write("proc/self/mountinfo", "22 1 8:1 / / rw - ext4 /dev/sda rw", VERSION_2);
    write("proc/self/cgroup", "0::/pod/database");
    write("sys/fs/cgroup/pod/database/cpu.max", "max 100000");
    write("sys/fs/cgroup/pod/cpu.max", "50000 100000");
    write("sys/fs/cgroup/pod/cpu.stat", "usage_usec 7000000", "user_usec 1");
    MachineMeter meter = new MachineMeter(root);
    assertThat(meter.read()).isEqualTo(new MachineMetrics(0.5, 0, 7, Double.NaN));

    write("sys/fs/cgroup/pod/cpu.max", "800000 100000");
    assertThat(meter.read()).isEqualTo(new MachineMetrics(4, 0, Double.NaN, Double.NaN));
  }

  @Test
  void aContainerSeesItsOwnGroupAsTheRoot() throws IOException {
    machine(1000, "0-3");
    write("proc/self/mountinfo", VERSION_2);
    write("proc/self/cgroup", "0::/");
    write("sys/fs/cgroup/cpu.max", "150000 100000");
    write("sys/fs/cgroup/cpu.stat", "usage_usec 2000000");
    assertThat(new MachineMeter(root).read()).isEqualTo(new MachineMetrics(1.5, 0, 2, Double.NaN));
  }

  @Test
  void version1HasItsTimeInAnotherController() throws IOException {
    machine(1000, "0-3");
    write(
        "proc/self/mountinfo",
        "31 25 0:27 /docker/a /sys/fs/cgroup/cpu,cpuacct ro - cgroup cgroup rw,cpu,cpuacct");
    write("proc/self/cgroup", "3:cpuset:/other", "2:cpu,cpuacct:/docker/a", "0::/");
    write("sys/fs/cgroup/cpu,cpuacct/cpu.cfs_quota_us", "200000");
    write("sys/fs/cgroup/cpu,cpuacct/cpu.cfs_period_us", "100000");
    write("sys/fs/cgroup/cpu,cpuacct/cpuacct.usage", "9000000000");
    write("sys/fs/cgroup/cpu,cpuacct/cpu.stat", "nr_periods 90", "nr_throttled 20");
    MachineMeter meter = new MachineMeter(root);
    assertThat(meter.read()).isEqualTo(new MachineMetrics(2, 0, 9, Double.NaN));

    write("proc/self/cgroup", "2:cpu:/docker/a", "1:cpuacct:/");
    assertThat(meter.read().containerSeconds()).isEqualTo(4);

    write("sys/fs/cgroup/cpu,cpuacct/cpu.cfs_quota_us", "-1");
    assertThat(meter.read().processors()).isEqualTo(4);
  }

  @Test
  void whatASystemDoesNotTellIsLeftOut() throws IOException {
    Metrics metrics = new Metrics();
    metrics.source(new MachineMeter(root));
    for (String stat : new String[] {"", "cpu0 0 0 0 0 0 0 0 0 0 0"}) {
      write("proc/stat", stat);
      MetricValues values =
          metrics.values(
              MachineMetrics.PROCESSORS,
              MachineMetrics.IDLE,
              MachineMetrics.CONTAINER,
              MachineMetrics.READ);
      assertThat(values.samples()).hasSize(1);
      assertThat(values.sum(MachineMetrics.PROCESSORS))
          .isEqualTo(Runtime.getRuntime().availableProcessors());
    }
  }
}
