package io.massifdb.distribution.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.harness.Cluster;
import io.massifdb.distribution.harness.Loads;
import io.massifdb.distribution.harness.Program;
import io.massifdb.distribution.harness.Report;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Scripts of the sqllogictest corpus run through one node of four. Meanwhile their tables are
/// split, replicas and leases move, and the nodes that have just got the leases are killed. Every
/// record must have the answer that it has in peace.
///
/// The scripts are repeated until `-Dmassif.corpus.kills` nodes have been killed.
@Tag("long")
@Tag("corpus")
class CorpusUnderFireIT {
  private static final int KILLS = Integer.getInteger("massif.corpus.kills", 3);

  /// A round may find its tables gone. So many more follow until each kind of change has happened.
  private static final int FURTHER_KILLS_MAX = 3;

  private static final Duration REST = Duration.ofSeconds(2);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  @AutoClose private Cluster cluster;

  private final AtomicInteger records = new AtomicInteger();
  private int kills;
  private int splits;
  private int moves;
  private int transfers;

  @Test
  void everyRecordHasItsAnswer() throws Exception {
    Program.assumeInstalled("psql");
    Report report = new Report("corpus-under-fire");
    cluster = new Cluster(directory, Program.javaOptions("-Xmx640m"), "--insecure");
    cluster.found();
    cluster.start(List.of(4));
    try (Loads loads = new Loads(cluster)) {
      loads.run(
          "the scripts",
          () -> {
            while (!loads.isEnding()) {
              runScripts();
            }
          });
      while (kills < KILLS
          || (splits * moves * transfers == 0 && kills < KILLS + FURTHER_KILLS_MAX)) {
        Thread.sleep(REST);
        cluster.await(
            "the scripts have made their tables",
            Duration.ofMinutes(10),
            () -> {
              loads.assertRunning();
              return succeeds("SELECT count(*) FROM tab4");
            });
        attack(4 - kills % 3);
      }
      loads.finish();
    }
    report.attachLogs(cluster);
    report.header("right records", "kills", "splits", "moves of replicas", "transfers of leases");
    report.row(records, kills, splits, moves, transfers);
    assertThat(List.of(records.get(), splits, moves, transfers))
        .as("records, splits, moves and transfers")
        .doesNotContain(0);
  }

  private void runScripts() throws Exception {
    String output =
        cluster
            .massif(
                "sqllogictest",
                "--url=" + cluster.url(List.of(1)) + "?massif.discover=false",
                "--max-records=1000",
                "corpus:index/between/100/slt_good_0.test",
                "corpus:index/delete/100/slt_good_0.test",
                "corpus:index/orderby/100/slt_good_0.test")
            .succeeded();
    records.addAndGet(Integer.parseInt(find("(?m)^ok +total.* (\\d+) passed,", output)));
  }

  /// Tables and ranges come and go meanwhile, so a change may fail. Only successes are counted.
  private void attack(int victim) throws Exception {
    for (int table = 0; table <= 4; table++) {
      int key = ThreadLocalRandom.current().nextInt(100);
      if (succeeds("ALTER TABLE tab%d SPLIT AT VALUES (%d)".formatted(table, key))) {
        splits++;
      }
    }
    String victimId = find("(?m)^ready node=(\\d+)", cluster.log(victim));
    for (int offset = 0; offset < 2; offset++) {
      String row = cluster.client(1).psql(possibleMove(victimId, offset)).out();
      if (!row.isBlank()) {
        String[] move = row.strip().split("\\|", -1);
        moveAndHandOver(move[0], move[1], move[2], victimId);
      }
    }
    cluster.kill(victim);
    kills++;
    cluster.start(List.of(victim));
  }

  /// A query for a young range, a replica that is not on this node, and a node without a replica.
  private static String possibleMove(String nodeId, int offset) {
    return """
    SELECT range_id, (array_remove(replicas, %s))[1], n
    FROM massif_internal.massif_ranges, generate_series(1, 4) n
    WHERE n <> ALL (replicas) ORDER BY 1 DESC LIMIT 1 OFFSET %d
    """
        .formatted(nodeId, offset);
  }

  private void moveAndHandOver(String range, String from, String to, String leaseholder)
      throws Exception {
    String rpc = "--rpc=" + cluster.rpc(1);
    if (cluster.massif("range", "move", range, "--from", from, "--to", to, rpc).status() == 0) {
      moves++;
    }
    if (cluster.massif("range", "transfer-lease", range, "--to", leaseholder, rpc).status() == 0) {
      transfers++;
    }
  }

  private boolean succeeds(String sql) throws Exception {
    return cluster.client(1).psql(sql).status() == 0;
  }

  private static String find(String pattern, String text) {
    Matcher matcher = Pattern.compile(pattern).matcher(text);
    assertThat(matcher.find()).as("%s in %s", pattern, text).isTrue();
    return matcher.group(1);
  }
}
