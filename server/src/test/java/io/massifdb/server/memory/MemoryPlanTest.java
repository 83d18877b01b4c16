package io.massifdb.server.memory;

import static io.massifdb.server.memory.MemorySize.MIB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.server.command.StartCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class MemoryPlanTest {
  private static final long GIB = 1L << 30;

  private static MemoryPlan plan(long machine, @Nullable String memory, @Nullable String cache) {
    return new MemoryPlan(machine, MemoryPlan.NODE_PERCENT, memory, cache);
  }

  private static ProcessMemory launched(MemoryPlan plan) {
    return plan.withHeap(plan.heapBytes());
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 4, 16, 512})
  void threeNodesWithDefaultsFitOneMachineAndUseIt(long gibibytes) {
    long machine = gibibytes * GIB;
    ProcessMemory node = launched(plan(machine, null, null));
    assertThat(3 * (node.heapBytes() + node.cacheBytes())).isBetween(machine / 2, machine * 3 / 4);
  }

  @Test
  void aSmallContainerHoldsItsNode() {
    ProcessMemory node = launched(plan(512 * MIB, null, null));
    assertThat(node).isEqualTo(new ProcessMemory(224 * MIB, 128 * MIB));
  }

  @Test
  void theReserveIsWhatTheEnduranceRunAllows() {
    ProcessMemory node = launched(plan(16 * GIB, "2389m", "768m"));
    assertThat(node.heapBytes() / MIB).isEqualTo(1023);
  }

  @Test
  void sizesAndPercentagesSetTheSameBudget() {
    ProcessMemory expected = new ProcessMemory(2368 * MIB, GIB);
    for (String memory : new String[] {"4GiB", "4g", "4GB", "4096M", "4294967296", "25%"}) {
      assertThat(launched(plan(16 * GIB, memory, null))).as(memory).isEqualTo(expected);
    }
    assertThat(launched(plan(16 * GIB, "4g", "12.5%")))
        .isEqualTo(new ProcessMemory(1344 * MIB, 2 * GIB));
    assertThat(launched(plan(16 * GIB, null, "8g")))
        .isEqualTo(new ProcessMemory(2368 * MIB, 8 * GIB));
  }

  @Test
  void theLauncherReadsTheEnvironmentAndTheFileInTheSameOrder(@TempDir Path folder)
      throws IOException {
    String file = Files.writeString(folder.resolve("conf"), "memory = 4GiB\ncache = 2g").toString();
    Map<String, String> eight = Map.of("MASSIF_CONFIG", file, "MASSIF_MEMORY", "8g");
    assertThat(HeapOption.of(64 * GIB, "start", "--config", file)).isEqualTo("-Xmx1344m");
    assertThat(HeapOption.of(64 * GIB, eight, "start")).isEqualTo("-Xmx5184m");
    assertThat(HeapOption.of(64 * GIB, eight, "start", "--memory=4g")).isEqualTo("-Xmx1344m");
  }

  @Test
  void theLauncherGetsTheHeapOfThePlan() {
    assertThat(HeapOption.of(16 * GIB, "start", "--insecure")).isEqualTo("-Xmx2368m");
    assertThat(HeapOption.of(64 * GIB, "demo", "--cache=2g", "--memory", "4g"))
        .isEqualTo("-Xmx1344m");
    assertThat(HeapOption.of(16 * GIB, "start", "--memory", "much")).isEqualTo("-Xmx2368m");
  }

  @Test
  void theDefaultCacheFollowsAHeapThatTheUserSet() {
    MemoryPlan plan = plan(16 * GIB, null, null);
    assertThat(plan.withHeap(400 * MIB).cacheBytes()).isEqualTo(300 * MIB);
    assertThat(plan.withHeap(15 * GIB).cacheBytes()).isEqualTo(512 * MIB);
  }

  @Test
  void whatDoesNotFitIsRefused() {
    assertThatThrownBy(() -> launched(plan(16 * GIB, "1g", "1g")))
        .hasMessageContaining("do not fit into the 1024 MiB of --memory");
    assertThatThrownBy(() -> plan(16 * GIB, "1g", null).withHeap(2 * GIB))
        .hasMessageContaining("a heap of 2048 MiB");
    assertThatThrownBy(() -> launched(plan(16 * GIB, null, "95%")))
        .hasMessageContaining("this machine or container");
  }

  @Test
  void nodesOfOneProcessShare() {
    NodeMemory node = new ProcessMemory(4 * GIB, 768 * MIB).sharedWithApplication(3);
    assertThat(node.queryBytes()).isEqualTo(256 * MIB);
    assertThat(node.rowCacheBytes()).isEqualTo(256 * MIB);
    assertThat(node.engine().cacheBytes()).isEqualTo(256 * MIB);
    assertThat(node.engine().writeBufferBytes()).isEqualTo(128 * MIB);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "much", "-1g", "0", "0%", "101%", "1k", "4gg", "99999999999999999999t"})
  void badValuesAreUsageErrors(String value, @TempDir Path directory) {
    for (String option : new String[] {"--memory", "--cache"}) {
      StringWriter errors = new StringWriter();
      String any = "127.0.0.1:0";
      int code =
          new CommandLine(new StartCommand())
              .setErr(new PrintWriter(errors))
              .execute(
                  "--data",
                  directory.toString(),
                  "--sql",
                  any,
                  "--rpc",
                  any,
                  "--http",
                  any,
                  "--insecure",
                  option + "=" + value);
      assertThat(code).isEqualTo(2);
      assertThat(errors.toString()).startsWith(option);
    }
    assertThat(directory).isEmptyDirectory();
  }
}
