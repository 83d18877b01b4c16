package io.massifdb.sqltests.writes;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.sqllocks.lease.CatalogLease;
import io.massifdb.sqllocks.lock.LockMode;
import io.massifdb.sqllocks.lock.LockName;
import io.massifdb.sqllocks.lock.LockOwner;
import io.massifdb.sqltests.TestCluster;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;

/// COPY into a committed, empty table is ingested only where no other session can tell.
@Tag("slow")
class EmptyTableLoadTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(2);
  private static final int ROWS = 5000;
  private static final AtomicInteger DATABASES = new AtomicInteger();
  private final String database = "d" + DATABASES.incrementAndGet();
  private Connection loader;
  private int firstIndex;

  @BeforeEach
  void createTable() throws SQLException {
    try (Connection c = CLUSTER.connect(0)) {
      run(c, "CREATE DATABASE " + database);
    }
    loader = connect(0);
    run(
        loader,
        "CREATE TABLE t (id int PRIMARY KEY, v text, n serial UNIQUE)",
        "CREATE INDEX ON t (left(v, 3))",
        "CREATE TABLE other (id int)");
    firstIndex = primaryIndex();
  }

  @AfterEach
  void close() throws SQLException {
    loader.close();
  }

  private Connection connect(int node) throws SQLException {
    return CLUSTER.connect(node, "massif", database);
  }

  private int primaryIndex() {
    CatalogSnapshot catalog =
        CLUSTER.running().nodes().getFirst().node().services().catalog().latest();
    return catalog.tables(catalog.database(database).orElseThrow().id()).stream()
        .filter(it -> it.name().equals("t"))
        .findFirst()
        .orElseThrow()
        .primary()
        .id();
  }

  /// Returns when the COPY has chosen its way.
  private CopyIn begin() throws Exception {
    CopyIn copy =
        loader.unwrap(PGConnection.class).getCopyAPI().copyIn("COPY t (id, v) FROM STDIN");
    send(
        copy,
        IntStream.rangeClosed(1, ROWS)
            .mapToObj(i -> i * 7919 % 10007 + "\t" + i + "x".repeat(150) + "\n")
            .collect(Collectors.joining()));
    try (Connection c = CLUSTER.connect(0)) {
      String progress =
          "SELECT 1 FROM pg_stat_progress_copy WHERE tuples_processed > 4000 AND datname = '"
              + database
              + "'";
      await("COPY has taken 4,000 rows").until(() -> !rows(c, progress).isEmpty());
    }
    return copy;
  }

  private static void send(CopyIn copy, String text) throws SQLException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    copy.writeToCopy(bytes, 0, bytes.length);
    copy.flushCopy();
  }

  private void assertHolds(int count, boolean ingested) throws SQLException {
    try (Connection c = connect(1)) {
      assertThat(rows(c, "SELECT count(*) FROM t")).containsExactly(Integer.toString(count));
      assertThat(rows(c, "CHECK TABLE t")).isEmpty();
    }
    assertThat(primaryIndex() != firstIndex).as("ingested").isEqualTo(ingested);
  }

  @ParameterizedTest
  @ValueSource(strings = {"read committed", "repeatable read", "serializable"})
  void theOnlySessionIngests(String level) throws Exception {
    run(loader, "SET default_transaction_isolation = '" + level + "'");
    assertThat(begin().endCopy()).isEqualTo(ROWS);
    assertHolds(ROWS, true);
  }

  @Test
  void aFailedLoadLeavesNothing() throws Exception {
    CopyIn copy = begin();
    send(copy, "7919\tagain\n");
    assertThatThrownBy(copy::endCopy).hasMessageContaining("Key (id)=(7919) already exists");
    assertHolds(0, false);
  }

  @Test
  void aSnapshotThatBeginsMeanwhileGoesOn() throws Exception {
    CopyIn copy = begin();
    try (Connection c = connect(1)) {
      run(c, "BEGIN ISOLATION LEVEL REPEATABLE READ", "TABLE other");
      copy.endCopy();
      assertThat(rows(c, "TABLE t")).isEmpty();
      run(c, "INSERT INTO t VALUES (-1, '')", "COMMIT");
    }
    assertHolds(ROWS + 1, false);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "INSERT INTO t VALUES (-1)|1",
        "GRANT SELECT ON t TO PUBLIC|0",
        "ALTER TABLE t SPLIT AT VALUES (5)|0",
        "CREATE PUBLICATION p FOR ALL TABLES|0"
      })
  void whatAPassingSessionDidIsKept(String sql, int added) throws Exception {
    run(loader, "SET default_transaction_isolation = 'repeatable read'");
    CopyIn copy = begin();
    try (Connection c = connect(1)) {
      run(c, sql);
    }
    copy.endCopy();
    assertHolds(ROWS + added, false);
  }

  @Test
  void aKeyThatAnotherTookMeanwhileIsADuplicate() throws Exception {
    CopyIn copy = begin();
    try (Connection c = connect(1)) {
      run(c, "INSERT INTO t VALUES (7919)");
    }
    assertThatThrownBy(copy::endCopy).hasMessageContaining("Key (id)=(7919) already exists");
    assertHolds(1, false);
  }

  @Test
  void aNewSessionWaitsForTheExchange() throws Exception {
    loader.close();
    CatalogStore store = CLUSTER.running().nodes().getFirst().node().services().catalog();
    LockName sessions = LockName.sessions(store.latest().database(database).orElseThrow().id());
    FutureTask<List<String>> read =
        new FutureTask<>(() -> {
          try (Connection c = connect(1)) {
            return rows(c, "TABLE other");
          }
        });
    try (CatalogLease lease = store.acquire();
        LockOwner owner = store.locks().ownerFor(() -> {})) {
      assertThat(owner.lock(List.of(sessions.in(LockMode.ACCESS_EXCLUSIVE)), lease, true)).isNull();
      Thread.ofVirtual().start(read);
      assertThatThrownBy(() -> read.get(500, TimeUnit.MILLISECONDS))
          .isInstanceOf(TimeoutException.class);
    }
    assertThat(read.get()).isEmpty();
  }
}
