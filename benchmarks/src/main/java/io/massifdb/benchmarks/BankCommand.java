package io.massifdb.benchmarks;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import javax.sql.DataSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `massif workload bank`: transfers, an auditor beside them, and a check at the end.
@Command(
    name = "bank",
    description = "Transfers between accounts; the total must be conserved.",
    mixinStandardHelpOptions = true)
final class BankCommand implements Callable<Integer> {
  static final long IDS_PER_RUN = 1L << 40;
  private static final long IDS_PER_CLIENT = 1L << 30;
  private static final String UNDEFINED_TABLE = "42P01";
  private static final int ATTEMPTS_MAX = 30;
  private static final long PAUSE_MILLIS = 1000;

  @Mixin private LoadOptions options = new LoadOptions();

  @Option(
      names = "--accounts",
      paramLabel = "N",
      description = "number of accounts (default ${DEFAULT-VALUE})")
  private int accounts = 10_000;

  @Option(
      names = "--ranges",
      paramLabel = "N",
      description = "with --init: split the accounts into N ranges (default ${DEFAULT-VALUE})")
  private int ranges = 1;

  @Option(
      names = "--check",
      description = "no load, only the check of what is there; fails if no transfer is stored")
  private boolean checkOnly;

  private BankCommand() {}

  @Override
  public Integer call() throws Exception {
    if (accounts < 2 || ranges < 1 || ranges > accounts) {
      System.err.println("massif workload: --accounts takes 2 or more, --ranges 1 to --accounts");
      return 2;
    }
    long firstId = ThreadLocalRandom.current().nextLong(1 << 20) * IDS_PER_RUN;
    Transfers transfers = new Transfers();
    try (HikariDataSource dataSource = options.open()) {
      if (options.init()) {
        initialise(dataSource);
      }
      if (runsLoad()) {
        load(dataSource, firstId, transfers);
      }
      return report(
          patiently(dataSource, it -> BankCheck.run(it, accounts, transfers, firstId)), transfers);
    }
  }

  private boolean runsLoad() {
    return !checkOnly && !options.duration().isZero();
  }

  /// Each attempt drops the tables first, so it does not matter how far the last one got.
  private void initialise(DataSource dataSource) throws SQLException, InterruptedException {
    long begun = System.nanoTime();
    patiently(
        dataSource,
        connection -> {
          BankTables.load(connection, accounts, options.isMassif() ? ranges : 1);
          return true;
        });
    System.out.printf("loaded %d accounts in %.1f s%n", accounts, secondsSince(begun));
  }

  private void load(DataSource dataSource, long firstId, Transfers transfers) throws Exception {
    Clients clients = new Clients();
    Measurement measurement = new Measurement();
    for (int i = 0; i < options.connections(); i++) {
      clients.add(
          new BankClient(
              dataSource,
              accounts,
              firstId + i * IDS_PER_CLIENT,
              clients::running,
              measurement,
              transfers));
    }
    BankAuditor auditor = new BankAuditor(dataSource, accounts, clients::running);
    clients.add(auditor);
    clients.run(options, measurement);
    System.out.println("bank: " + measurement.report("transfers"));
    System.out.printf(
        "bank: total conserved in %d read-only snapshots; %d commits without an answer%n",
        auditor.audits(), transfers.unknown().size());
  }

  private interface Work<T> {
    T on(Connection connection) throws SQLException;
  }

  /// Repeats work that a lost connection or a conflict has ended, since the cluster may be starting
  /// or have just lost a node.
  private static <T> T patiently(DataSource dataSource, Work<T> work)
      throws SQLException, InterruptedException {
    for (int attempt = 1; ; attempt++) {
      try (Connection connection = dataSource.getConnection()) {
        return work.on(connection);
      } catch (SQLException e) {
        if (UNDEFINED_TABLE.equals(e.getSQLState())) {
          throw new SQLException("the bank has no tables; make them with --init", e);
        }
        if (attempt == ATTEMPTS_MAX || !mayPass(e)) {
          throw e;
        }
        System.out.println("trying again after: " + e.getMessage());
        Thread.sleep(PAUSE_MILLIS);
      }
    }
  }

  /// Errors in the SQL itself, such as a missing table or privilege, are final.
  private static boolean mayPass(SQLException failure) {
    return !String.valueOf(failure.getSQLState()).startsWith("42");
  }

  private int report(BankCheck check, Transfers transfers) {
    check.violations().forEach(violation -> System.out.println("VIOLATION: " + violation));
    if (!check.violations().isEmpty()) {
      return 1;
    }
    boolean ranLoad = runsLoad();
    if (ranLoad ? transfers.acknowledged().isEmpty() : check.rows() == 0) {
      // With --seconds 0, the user has asked only for the tables.
      boolean failed = ranLoad || checkOnly;
      System.out.printf(
          "bank: %s; the total of %d accounts is right, but %s%n",
          failed ? "check failed, there is nothing to check" : "no load has run",
          accounts,
          ranLoad ? "no transfer of this run was acknowledged" : "no transfer is stored");
      return failed ? 1 : 0;
    }
    System.out.printf(
        "bank: check passed; %d accounts, %d transfers stored, %d acknowledged by this run%n",
        accounts, check.rows(), transfers.acknowledged().size());
    return 0;
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }
}
