package io.massifdb.distribution.demo;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Tellers move money between the accounts of the table `demo_bank`, and an auditor sums them up
/// every second. They are ordinary clients, spread over the running nodes. Thread-safe.
public final class DemoBank {
  private static final int ACCOUNTS = 1_000;
  private static final int RANGES = 8;
  private static final long BALANCE = 1_000;
  private static final long TOTAL = ACCOUNTS * BALANCE;
  private static final int TELLERS = 4;
  private static final Duration TELLER_PAUSE = Duration.ofMillis(10);
  private static final Duration AUDIT_PAUSE = Duration.ofSeconds(1);
  private static final Duration FAILURE_PAUSE = Duration.ofMillis(200);

  private final Supplier<List<String>> hosts;

  /// The flag of the latest start; the threads of an earlier start end by themselves.
  private AtomicBoolean running = new AtomicBoolean();

  private @Nullable Long total;
  private @Nullable Long checkedAt;
  private long checks;
  private long wrongTotals;
  private long transfers;
  private long failures;
  private @Nullable String error;

  /// How the load stands.
  ///
  /// @param total the latest sum of all balances; null before the first
  /// @param failures transfers that ended with an error; some of them may have been committed
  /// @param error the latest, until a sum is read again
  public record Status(
      boolean running,
      int accounts,
      long expectedTotal,
      @Nullable Long total,
      @Nullable Long checkedAt,
      long checks,
      long wrongTotals,
      long transfers,
      long failures,
      @Nullable String error) {}

  /// @param hosts the SQL addresses of the running nodes; never empty
  DemoBank(Supplier<List<String>> hosts) {
    this.hosts = hosts;
  }

  synchronized Status status() {
    return new Status(
        running.get(),
        ACCOUNTS,
        TOTAL,
        total,
        checkedAt,
        checks,
        wrongTotals,
        transfers,
        failures,
        error);
  }

  synchronized void start() {
    if (!running.get()) {
      AtomicBoolean run = new AtomicBoolean(true);
      running = run;
      Thread.ofPlatform().daemon().name("bank-auditor").start(() -> audit(run));
    }
  }

  synchronized void stop() {
    running.set(false);
  }

  private void audit(AtomicBoolean run) {
    try (Client client = new Client(0)) {
      while (run.get() && !client.attempt(DemoBank::open)) {
        LockSupport.parkNanos(FAILURE_PAUSE.toNanos());
      }
      for (int teller = 0; teller < TELLERS; teller++) {
        int number = teller;
        Thread.ofPlatform().daemon().name("bank-teller").start(() -> tell(number, run));
      }
      while (run.get()) {
        boolean read = client.attempt(this::sum);
        LockSupport.parkNanos((read ? AUDIT_PAUSE : FAILURE_PAUSE).toNanos());
      }
    }
  }

  private void tell(int number, AtomicBoolean run) {
    try (Client client = new Client(number)) {
      while (run.get()) {
        boolean done = client.attempt(this::transfer);
        if (!done) {
          failed();
        }
        LockSupport.parkNanos((done ? TELLER_PAUSE : FAILURE_PAUSE).toNanos());
      }
    }
  }

  /// Balances that are there stay as they are.
  private static void open(Connection connection) throws SQLException {
    String splitPoints =
        IntStream.range(1, RANGES)
            .mapToObj(range -> "(" + range * ACCOUNTS / RANGES + ")")
            .collect(Collectors.joining(", "));
    try (Statement statement = connection.createStatement()) {
      statement.execute(
          "CREATE TABLE IF NOT EXISTS demo_bank (id int PRIMARY KEY, balance bigint NOT NULL)");
      statement.execute(
          "INSERT INTO demo_bank SELECT generate_series(1, %d), %d ON CONFLICT DO NOTHING"
              .formatted(ACCOUNTS, BALANCE));
      statement.execute("ALTER TABLE demo_bank SPLIT AT VALUES " + splitPoints);
    }
  }

  private void transfer(Connection connection) throws SQLException {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    int from = 1 + random.nextInt(ACCOUNTS);
    int to = 1 + (from + random.nextInt(ACCOUNTS - 1)) % ACCOUNTS;
    long amount = random.nextLong(1, 101);
    connection.setAutoCommit(false);
    if (add(connection, from, -amount) && add(connection, to, amount)) {
      connection.commit();
      transferred();
    } else {
      connection.rollback();
    }
  }

  /// False if the account would be overdrawn.
  private static boolean add(Connection connection, int account, long amount) throws SQLException {
    try (PreparedStatement update =
        connection.prepareStatement(
            "UPDATE demo_bank SET balance = balance + ? WHERE id = ? AND balance >= ?")) {
      update.setLong(1, amount);
      update.setInt(2, account);
      update.setLong(3, -amount);
      return update.executeUpdate() == 1;
    }
  }

  private void sum(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet sum = statement.executeQuery("SELECT sum(balance) FROM demo_bank")) {
      sum.next();
      summed(sum.getLong(1));
    }
  }

  private synchronized void summed(long sum) {
    total = sum;
    checkedAt = System.currentTimeMillis();
    checks++;
    wrongTotals += sum == TOTAL ? 0 : 1;
    error = null;
  }

  private synchronized void transferred() {
    transfers++;
  }

  private synchronized void failed() {
    failures++;
  }

  private synchronized void note(SQLException failure) {
    error = failure.getMessage();
  }

  private interface Step {
    void run(Connection connection) throws SQLException;
  }

  /// A connection that is made anew after an error, and when its turn among the nodes changes.
  private final class Client implements AutoCloseable {
    private final int number;
    private String host = "";
    private @Nullable Connection connection;

    Client(int number) {
      this.number = number;
    }

    boolean attempt(Step step) {
      try {
        step.run(connection());
        return true;
      } catch (SQLException e) {
        note(e);
        close();
        return false;
      }
    }

    private Connection connection() throws SQLException {
      List<String> all = hosts.get();
      String wanted = all.get(number % all.size());
      if (connection == null || !wanted.equals(host)) {
        close();
        host = wanted;
        // PgJDBC itself, which stays with the host that it is given.
        connection =
            DriverManager.getConnection(
                "jdbc:postgresql://%s/massif?ApplicationName=bank&socketTimeout=5".formatted(host),
                "massif",
                "");
      }
      return connection;
    }

    @Override
    public void close() {
      try {
        if (connection != null) {
          connection.close();
        }
      } catch (SQLException _) {
        // It is gone either way.
      }
      connection = null;
    }
  }
}
