package io.massifdb.distribution.xa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.jdbc.MassifXADataSource;
import io.massifdb.server.embedded.EmbeddedCluster;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.ConnectionEvent;
import javax.sql.ConnectionEventListener;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.jdbc.PgConnection;
import org.postgresql.xa.PGXADataSource;

/// The XA resources of MassifDB's driver and of PgJDBC, on nodes in this process.
@Tag("slow")
class XaResourceTest {
  @AutoClose private static EmbeddedCluster cluster;
  private static int lastId;

  private record Id(int number) implements Xid {
    @Override
    public int getFormatId() {
      return 7;
    }

    @Override
    public byte[] getGlobalTransactionId() {
      return ByteBuffer.allocate(64).putInt(number).array();
    }

    @Override
    public byte[] getBranchQualifier() {
      return new byte[64];
    }
  }

  @BeforeAll
  static void start() throws SQLException {
    cluster = EmbeddedCluster.start(3, 0, 0, null);
    try (Connection session = DriverManager.getConnection(url("massif", 0))) {
      run(session, "CREATE TABLE t (id int PRIMARY KEY DEFERRABLE INITIALLY DEFERRED)");
    }
  }

  private static String url(String driver, int... nodes) {
    return IntStream.of(nodes)
        .mapToObj(it -> "127.0.0.1:" + cluster.sqlPort(it))
        .collect(Collectors.joining(",", "jdbc:" + driver + "://", "/massif?user=massif"));
  }

  private static XAConnection open(String driver, int... nodes) throws SQLException {
    if (driver.equals("massif")) {
      return new MassifXADataSource(url(driver, nodes)).getXAConnection();
    }
    PGXADataSource source = new PGXADataSource();
    source.setUrl(url(driver, nodes));
    return source.getXAConnection();
  }

  private static void run(Connection session, String sql) throws SQLException {
    try (Statement statement = session.createStatement()) {
      statement.execute(sql);
    }
  }

  private static String value(Connection session, String query) throws SQLException {
    try (Statement statement = session.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      assertThat(rows.next()).isTrue();
      return rows.getString(1);
    }
  }

  private static boolean exists(Id id) throws SQLException {
    try (Connection session = DriverManager.getConnection(url("massif", 0))) {
      return value(session, "SELECT count(*) FROM t WHERE id = " + id.number).equals("1");
    }
  }

  /// Runs a branch that inserts its own number, up to its end.
  private static Id insert(XAResource resource, Connection session) throws Exception {
    Id id = new Id(++lastId);
    resource.start(id, XAResource.TMNOFLAGS);
    run(session, "INSERT INTO t VALUES (" + id.number + ")");
    resource.end(id, XAResource.TMSUCCESS);
    return id;
  }

  private static void assertCode(int expected, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            XAException.class, e -> assertThat(e.errorCode).as("%s", e).isEqualTo(expected));
  }

  @ParameterizedTest
  @CsvSource({"massif,massif", "massif,postgresql", "postgresql,massif", "postgresql,postgresql"})
  void eitherDriverRecoversABranchThroughAnotherNode(String first, String second) throws Exception {
    XAConnection application = open(first, 1);
    Connection session = application.getConnection();
    Id committed = insert(application.getXAResource(), session);
    assertThat(application.getXAResource().prepare(committed)).isEqualTo(XAResource.XA_OK);
    Id undone = insert(application.getXAResource(), session);
    assertThat(application.getXAResource().prepare(undone)).isEqualTo(XAResource.XA_OK);
    application.close();

    XAConnection recovery = open(second, 2);
    XAResource resource = recovery.getXAResource();
    Xid[] found = resource.recover(XAResource.TMSTARTRSCAN);
    assertThat(Stream.of(found).map(Xid::getGlobalTransactionId))
        .containsExactly(committed.getGlobalTransactionId(), undone.getGlobalTransactionId());
    assertThat(resource.recover(XAResource.TMENDRSCAN)).isEmpty();
    resource.commit(found[0], false);
    resource.rollback(found[1]);
    assertCode(XAException.XAER_NOTA, () -> resource.commit(found[0], false));
    assertThat(List.of(exists(committed), exists(undone))).containsExactly(true, false);
    recovery.close();
  }

  @Test
  void theApplicationCannotEndABranchAndLosesNoWorkWithAHandle() throws Exception {
    XAConnection pooled = open("massif", 0);
    XAResource resource = pooled.getXAResource();
    Connection session = pooled.getConnection();
    Id id = insert(resource, session);
    resource.start(id, XAResource.TMJOIN);
    for (ThrowingCallable call :
        List.<ThrowingCallable>of(
            session::commit, session::rollback, () -> session.setAutoCommit(true))) {
      assertThatThrownBy(call).hasMessageContaining("XA transaction");
    }
    assertCode(XAException.XAER_PROTO, () -> resource.prepare(id));
    assertCode(XAException.XAER_PROTO, () -> resource.start(new Id(0), XAResource.TMNOFLAGS));
    session.close();
    assertThatThrownBy(session::createStatement).hasMessageContaining("closed");
    Connection next = pooled.getConnection();
    resource.end(id, XAResource.TMSUCCESS);
    resource.commit(id, true);
    assertThat(exists(id)).isTrue();
    assertThat(next.getAutoCommit()).isTrue();
    pooled.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noStatementEndsABranch(boolean replay) throws Exception {
    XAConnection pooled =
        new MassifXADataSource(url("massif", 0) + "&massif.replay=" + replay).getXAConnection();
    XAResource resource = pooled.getXAResource();
    Connection session = pooled.getConnection();
    Id id = insert(resource, session);
    resource.start(id, XAResource.TMJOIN);
    for (String sql : List.of("commit", "ROLLBACK", "END AND CHAIN", "PREPARE TRANSACTION 'own'")) {
      try (Statement batch = session.createStatement();
          PreparedStatement prepared = session.prepareStatement(sql)) {
        batch.addBatch(sql);
        for (ThrowingCallable call :
            List.<ThrowingCallable>of(
                () -> run(session, sql), prepared::execute, batch::executeBatch)) {
          assertThatThrownBy(call).as(sql).hasMessageContaining("XA transaction");
        }
        assertThat(batch.executeBatch()).isEmpty();
      }
    }
    assertThatThrownBy(() -> run(session, "SELECT 1 / 0; ABORT"))
        .hasMessageContaining("XA transaction");
    run(session, "SAVEPOINT s; DELETE FROM t WHERE id = " + id.number + "; ROLLBACK TO s");
    resource.end(id, XAResource.TMSUCCESS);
    assertThat(resource.prepare(id)).isEqualTo(XAResource.XA_OK);
    assertThat(exists(id)).isFalse();
    resource.commit(id, false);
    assertThat(exists(id)).isTrue();
    run(session, "BEGIN; COMMIT");
    pooled.close();
  }

  @Test
  void aBranchThatWasEndedBehindTheDriverIsReported() throws Exception {
    XAConnection pooled = open("massif", 0);
    XAResource resource = pooled.getXAResource();
    Connection session = pooled.getConnection();
    PgConnection inner = session.unwrap(PgConnection.class);
    Id undone = insert(resource, session);
    inner.rollback();
    assertCode(XAException.XAER_RMERR, () -> resource.prepare(undone));

    Id early = insert(resource, session);
    inner.commit();
    assertThatThrownBy(() -> run(session, "SELECT 1")).hasMessageContaining("without its manager");
    assertCode(XAException.XA_HEURHAZ, () -> resource.commit(early, true));
    resource.forget(early);

    Id kept = insert(resource, session);
    inner.commit();
    assertCode(XAException.XA_HEURHAZ, () -> resource.rollback(kept));

    Id sound = insert(resource, session);
    resource.commit(sound, true);
    assertThat(exists(sound)).isTrue();
    pooled.close();
  }

  @Test
  void aBranchThatFailsIsReportedAsRolledBack() throws Exception {
    XAConnection pooled = open("massif", 0);
    XAResource resource = pooled.getXAResource();
    Connection session = pooled.getConnection();
    Id swallowed = insert(resource, session);
    assertThatThrownBy(() -> run(session, "SELECT 1 / 0")).isInstanceOf(SQLException.class);
    assertCode(XAException.XA_RBROLLBACK, () -> resource.prepare(swallowed));

    Id duplicate = insert(resource, session);
    run(session, "INSERT INTO t VALUES (" + duplicate.number + ")");
    assertCode(XAException.XA_RBINTEGRITY, () -> resource.prepare(duplicate));

    Id lost = insert(resource, session);
    terminate(session);
    assertThatThrownBy(() -> run(session, "SELECT 1")).isInstanceOf(SQLException.class);
    assertCode(XAException.XA_RBCOMMFAIL, () -> resource.prepare(lost));

    Id lostInText = insert(resource, session);
    terminate(session);
    assertThatThrownBy(() -> run(session, "SELECT 1; SELECT 'end'"))
        .isInstanceOf(SQLException.class);
    assertCode(XAException.XA_RBCOMMFAIL, () -> resource.prepare(lostInText));

    Id inDoubt = insert(resource, session);
    terminate(session);
    assertCode(XAException.XAER_RMFAIL, () -> resource.prepare(inDoubt));
    assertCode(XAException.XAER_NOTA, () -> resource.rollback(inDoubt));

    Id empty = new Id(++lastId);
    resource.start(empty, XAResource.TMNOFLAGS);
    resource.end(empty, XAResource.TMSUCCESS);
    assertThat(resource.prepare(empty)).isEqualTo(XAResource.XA_RDONLY);
    assertThat(List.of(exists(swallowed), exists(duplicate), exists(lost), exists(inDoubt)))
        .containsOnly(false);
    pooled.close();
  }

  private static void terminate(Connection session) throws SQLException {
    try (Connection other = DriverManager.getConnection(url("massif", 0))) {
      assertThat(
              value(
                  other,
                  "SELECT pg_terminate_backend("
                      + value(session, "SELECT pg_backend_pid()")
                      + ", 5000)"))
          .isEqualTo("t");
    }
  }

  @Test
  void aDecisionGoesToAnotherSessionIfItsOwnIsLost() throws Exception {
    XAConnection pooled = open("massif", 0, 1, 2);
    Connection session = pooled.getConnection();
    Id id = insert(pooled.getXAResource(), session);
    assertThat(pooled.getXAResource().prepare(id)).isEqualTo(XAResource.XA_OK);
    terminate(session);
    pooled.getXAResource().commit(id, false);
    assertThat(exists(id)).isTrue();
    pooled.close();
  }

  @Test
  void aBranchThatIsGoneIsNeverReportedAsCommitted() throws Exception {
    XAConnection pooled = open("massif", 0, 1, 2);
    XAResource resource = pooled.getXAResource();
    Connection session = pooled.getConnection();
    terminate(session);
    assertCode(XAException.XAER_NOTA, () -> resource.commit(new Id(++lastId), false));

    Id id = insert(resource, session);
    assertThat(resource.prepare(id)).isEqualTo(XAResource.XA_OK);
    XAConnection other = open("postgresql", 0);
    other.getXAResource().rollback(id);
    other.close();
    terminate(session);
    assertCode(XAException.XAER_RMFAIL, () -> resource.commit(id, false));
    assertThat(exists(id)).isFalse();
    pooled.close();
  }

  @Test
  void aRoleRecoversOnlyTheBranchesThatItCanEnd() throws Exception {
    XAConnection superuser = open("massif", 0);
    run(superuser.getConnection(), "CREATE ROLE ann; CREATE ROLE bob; GRANT ALL ON t TO ann");
    XAConnection ann = open("massif", 0);
    XAConnection bob = open("massif", 0);
    Connection session = ann.getConnection();
    run(session, "SET ROLE ann");
    run(bob.getConnection(), "SET ROLE bob");
    Id id = insert(ann.getXAResource(), session);
    assertThat(ann.getXAResource().prepare(id)).isEqualTo(XAResource.XA_OK);
    assertThat(superuser.getXAResource().recover(XAResource.TMSTARTRSCAN)).hasSize(1);
    assertThat(ann.getXAResource().recover(XAResource.TMSTARTRSCAN)).hasSize(1);
    assertThat(bob.getXAResource().recover(XAResource.TMSTARTRSCAN)).isEmpty();
    // A busy connection asks through a new session, which must have its role.
    run(bob.getConnection(), "BEGIN");
    assertThat(bob.getXAResource().recover(XAResource.TMSTARTRSCAN)).isEmpty();
    assertCode(XAException.XAER_RMERR, () -> bob.getXAResource().rollback(id));
    ann.getXAResource().rollback(id);
    for (XAConnection pooled : List.of(superuser, ann, bob)) {
      pooled.close();
    }
  }

  @Test
  void thePoolHearsOfAConnectionThatCannotGoOn() throws Exception {
    XAConnection pooled = open("massif", 0, 1, 2);
    List<String> events = new ArrayList<>();
    pooled.addConnectionEventListener(
        new ConnectionEventListener() {
          @Override
          public void connectionClosed(ConnectionEvent event) {
            events.add("closed");
          }

          @Override
          public void connectionErrorOccurred(ConnectionEvent event) {
            events.add(String.valueOf(event.getSQLException().getSQLState()));
          }
        });
    Connection first = pooled.getConnection();
    assertThat(first.getMetaData().getConnection()).isSameAs(first);
    first.createStatement().getConnection().close();
    Connection session = pooled.getConnection();
    terminate(session);
    run(session, "SELECT 1");
    assertThat(events).containsExactly("closed");

    run(session, "SELECT pg_advisory_lock(1)");
    terminate(session);
    assertThatThrownBy(() -> run(session, "SELECT 1")).isInstanceOf(SQLException.class);
    assertThat(events).containsExactly("closed", "08006");
    assertThatThrownBy(pooled::getConnection).hasFieldOrPropertyWithValue("SQLState", "08003");
    pooled.close();
  }

  @Test
  void embeddedModeHasBranchesToo() throws Exception {
    XAConnection pooled = new MassifXADataSource("jdbc:massif:embedded:mem:xa").getXAConnection();
    Connection session = pooled.getConnection();
    run(session, "CREATE TABLE t (id int)");
    Id id = insert(pooled.getXAResource(), session);
    assertThat(pooled.getXAResource().prepare(id)).isEqualTo(XAResource.XA_OK);
    assertThat(value(session, "SELECT count(*) FROM t")).isEqualTo("0");
    pooled.getXAResource().commit(id, false);
    assertThat(value(session, "SELECT count(*) FROM t")).isEqualTo("1");
    pooled.close();
  }
}
