package io.massifdb.sqltests.systemtables;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqlengine.state.activity.Backend;
import io.massifdb.sqlengine.state.activity.LocalBackends;
import io.massifdb.sqlengine.state.activity.StatementProgress;
import io.massifdb.sqltests.TestCluster;
import io.massifdb.systemcatalog.state.Progress.IndexCommand;
import io.massifdb.systemcatalog.state.Progress.IndexPhase;
import io.massifdb.systemcatalog.state.SystemState.SessionActivity;
import java.sql.Connection;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The `pg_stat_progress_` views show the statements of another node.
class ProgressViewsTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(2);

  private static final String COPIES = "SELECT * FROM pg_stat_progress_copy";
  private static final String BUILDS = "SELECT * FROM pg_stat_progress_create_index";

  /// A session whose statement stands still where the test wants it.
  private record Reporter(int processId, long databaseId, StatementProgress progress)
      implements Backend {
    @Override
    public int secretKey() {
      return 0;
    }

    @Override
    public SessionActivity activity() {
      return new SessionActivity(
          processId,
          databaseId,
          "loader",
          "",
          null,
          0,
          0,
          null,
          null,
          "active",
          "",
          progress.current());
    }

    @Override
    public void cancel() {}

    @Override
    public void terminate() {}
  }

  @Test
  void onlyPrivilegedRolesSeeTheFigures() throws Exception {
    LocalBackends there =
        Objects.requireNonNull(CLUSTER.running().nodes().get(1).node())
            .services()
            .backends()
            .local();
    StatementProgress progress = new StatementProgress();
    int pid = there.newProcessId();
    try (Connection admin = CLUSTER.connect(0)) {
      run(
          admin,
          "CREATE ROLE loader",
          "CREATE ROLE member LOGIN IN ROLE loader",
          "CREATE ROLE stranger LOGIN");
      String database =
          rows(admin, "SELECT oid FROM pg_database WHERE datname = 'massif'").getFirst();
      there.add(new Reporter(pid, Long.parseLong(database), progress));
      String session = pid + "|" + database + "|massif";
      try (Connection member = CLUSTER.connect(0, "member", "massif");
          Connection stranger = CLUSTER.connect(0, "stranger", "massif")) {
        progress.beginCopy(77L, true);
        progress.addBytes(100);
        progress.addTuples(3);
        progress.addTuples(4);
        assertThat(rows(admin, COPIES))
            .containsExactly(session + "|77|COPY FROM|PIPE|100|null|7|0");
        assertThat(rows(member, COPIES)).isEqualTo(rows(admin, COPIES));
        assertThat(rows(stranger, COPIES)).containsExactly(session + "|null".repeat(7));
        assertThat(rows(admin, BUILDS)).isEmpty();

        progress.beginIndexBuild(77, 78, IndexCommand.CREATE_INDEX);
        progress.addTuples(9);
        progress.phase(IndexPhase.LOADING, 9L);
        progress.addTuples(2);
        assertThat(rows(admin, BUILDS))
            .containsExactly(
                session
                    + "|77|78|CREATE INDEX|building index: loading tuples in tree"
                    + "|null".repeat(5)
                    + "|9|2|null|null");
        assertThat(rows(stranger, BUILDS)).containsExactly(session + "|null".repeat(13));
        assertThat(rows(admin, COPIES)).isEmpty();

        progress.end();
        assertThat(rows(admin, BUILDS)).isEmpty();
      }
    } finally {
      there.remove(pid);
    }
  }
}
