package io.massifdb.distribution.xa;

import com.arjuna.ats.arjuna.common.ObjectStoreEnvironmentBean;
import com.arjuna.ats.arjuna.common.RecoveryEnvironmentBean;
import com.arjuna.ats.arjuna.common.arjPropertyManager;
import com.arjuna.ats.arjuna.common.recoveryPropertyManager;
import com.arjuna.ats.arjuna.recovery.RecoveryManager;
import com.arjuna.ats.internal.arjuna.recovery.AtomicActionRecoveryModule;
import com.arjuna.ats.internal.jta.recovery.arjunacore.JTANodeNameXAResourceOrphanFilter;
import com.arjuna.ats.internal.jta.recovery.arjunacore.JTATransactionLogXAResourceOrphanFilter;
import com.arjuna.ats.internal.jta.recovery.arjunacore.XARecoveryModule;
import com.arjuna.ats.jta.common.JTAEnvironmentBean;
import com.arjuna.ats.jta.common.jtaPropertyManager;
import com.arjuna.ats.jta.recovery.XAResourceRecoveryHelper;
import com.arjuna.common.internal.util.propertyservice.BeanPopulator;
import io.massifdb.jdbc.MassifXADataSource;
import jakarta.transaction.TransactionManager;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.XAConnection;
import javax.sql.XADataSource;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.postgresql.xa.PGXADataSource;

/// The application of [NarayanaRecoveryTest], in a JVM of its own. Narayana makes its transfers
/// atomic across two databases.
///
/// Its arguments are the folder of Narayana's log, the two URLs, and one of these:
///
/// - `recover` runs Narayana's recovery until neither database has a prepared transaction.
/// - `stop ID STEP N` makes one transfer, and waits to be killed before the Nth call of that step.
/// - `load FIRST` makes transfers until it is killed.
final class TransferApplication {
  private final List<XADataSource> sources;

  private TransferApplication(String massif, String postgres) {
    PGXADataSource other = new PGXADataSource();
    other.setUrl(postgres);
    sources = List.of(new MassifXADataSource(massif), other);
  }

  public static void main(String[] arguments) throws Exception {
    for (String store : List.of("default", "communicationStore", "stateStore")) {
      BeanPopulator.getNamedInstance(ObjectStoreEnvironmentBean.class, store)
          .setObjectStoreDir(arguments[0]);
    }
    BeanPopulator.getDefaultInstance(ObjectStoreEnvironmentBean.class)
        .setObjectStoreDir(arguments[0]);
    arjPropertyManager.getCoreEnvironmentBean().setNodeIdentifier("transfers");
    arjPropertyManager.getCoordinatorEnvironmentBean().setTransactionStatusManagerEnable(false);
    TransferApplication application = new TransferApplication(arguments[1], arguments[2]);
    switch (arguments[3]) {
      case "recover" -> application.recover();
      case "stop" ->
          application.transfer(
              Integer.parseInt(arguments[4]),
              application.connect(),
              arguments[5],
              Integer.parseInt(arguments[6]));
      default -> application.load(Integer.parseInt(arguments[4]));
    }
    System.exit(0);
  }

  private List<XAConnection> connect() throws SQLException {
    return List.of(sources.getFirst().getXAConnection(), sources.getLast().getXAConnection());
  }

  private void load(int first) throws SQLException {
    List<XAConnection> connections = connect();
    for (int id = first; ; id++) {
      try {
        transfer(id, connections, "", 0);
        System.out.println("committed " + id);
      } catch (Exception e) {
        System.out.println("failed " + id + ": " + e);
      }
    }
  }

  /// Odd ids enlist MassifDB first, so that either database is the first to prepare and to commit.
  /// Each has its own accounts, because one that is in doubt stays locked until the recovery.
  private void transfer(int id, List<XAConnection> connections, String step, int count)
      throws Exception {
    TransactionManager manager = com.arjuna.ats.jta.TransactionManager.transactionManager();
    AtomicInteger callsLeft = new AtomicInteger(count);
    manager.begin();
    try {
      for (int side : id % 2 == 1 ? List.of(0, 1) : List.of(1, 0)) {
        XAConnection connection = connections.get(side);
        try (Connection session = connection.getConnection();
            Statement statement = session.createStatement()) {
          manager
              .getTransaction()
              .enlistResource(new StoppingResource(connection.getXAResource(), step, callsLeft));
          statement.execute("INSERT INTO transfers VALUES (" + id + ")");
          statement.execute(
              "UPDATE accounts SET balance = balance + %d WHERE id = %d"
                  .formatted(side == 0 ? -1 : 1, id % NarayanaRecoveryTest.ACCOUNTS));
        }
      }
    } catch (Exception e) {
      manager.rollback();
      throw e;
    }
    manager.commit();
  }

  private void recover() throws SQLException, XAException {
    List<XAConnection> connections = connect();
    XAResource[] resources = {
      connections.getFirst().getXAResource(), connections.getLast().getXAResource()
    };
    JTAEnvironmentBean jta = jtaPropertyManager.getJTAEnvironmentBean();
    jta.setXaRecoveryNodes(List.of("transfers"));
    jta.setOrphanSafetyInterval(1);
    jta.setXaResourceOrphanFilters(
        List.of(
            new JTATransactionLogXAResourceOrphanFilter(),
            new JTANodeNameXAResourceOrphanFilter()));
    XARecoveryModule branches = new XARecoveryModule();
    branches.addXAResourceRecoveryHelper(
        new XAResourceRecoveryHelper() {
          @Override
          public boolean initialise(String parameter) {
            return true;
          }

          @Override
          public XAResource[] getXAResources() {
            return resources.clone();
          }
        });
    RecoveryEnvironmentBean recovery = recoveryPropertyManager.getRecoveryEnvironmentBean();
    recovery.setRecoveryBackoffPeriod(1);
    recovery.setRecoveryModules(List.of(new AtomicActionRecoveryModule(), branches));
    RecoveryManager manager = RecoveryManager.manager(RecoveryManager.DIRECT_MANAGEMENT);
    do {
      manager.scan();
    } while (hasPrepared(resources[0]) || hasPrepared(resources[1]));
  }

  private static boolean hasPrepared(XAResource resource) throws XAException {
    return resource.recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN).length > 0;
  }
}
