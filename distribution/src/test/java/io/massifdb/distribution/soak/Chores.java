package io.massifdb.distribution.soak;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.harness.Client;
import io.massifdb.distribution.harness.Interval;
import io.massifdb.distribution.harness.Loads;
import io.massifdb.distribution.harness.Program;
import io.massifdb.distribution.harness.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Migrations and backups beside the loads of the soak. Read their results only after the loads
/// have finished.
final class Chores {
  /// Each statement can be repeated, and a round leaves the loads' tables as it found them.
  private static final String MIGRATIONS =
      """
      ALTER TABLE tpcc_orders ADD COLUMN IF NOT EXISTS o_channel text NOT NULL DEFAULT 'shop'
      CREATE INDEX CONCURRENTLY IF NOT EXISTS tpcc_orders_entry ON tpcc_orders (o_entry_d, o_channel)
      ALTER TABLE tpcc_history DROP CONSTRAINT IF EXISTS paid, \
      ADD CONSTRAINT paid CHECK (h_amount > 0) NOT VALID
      ALTER TABLE tpcc_history VALIDATE CONSTRAINT paid
      DROP TABLE IF EXISTS report; \
      CREATE TABLE report AS SELECT o_w_id, o_d_id, o_id, o_c_id FROM tpcc_orders WHERE o_d_id = 1
      ALTER TABLE report ALTER COLUMN o_c_id TYPE text
      CHECK TABLE tpcc_orders
      DROP INDEX CONCURRENTLY IF EXISTS tpcc_orders_entry
      ALTER TABLE tpcc_history DROP CONSTRAINT IF EXISTS paid
      ALTER TABLE tpcc_orders DROP COLUMN IF EXISTS o_channel
      """;

  /// A lost connection, a conflict, or the job of an earlier attempt that still goes on.
  private static final Pattern TRANSIENT =
      Pattern.compile("(ERROR|FATAL): +(08...|57P0[123]|40...|55006|55P03):");

  private static final int ATTEMPTS = 60;

  private final SecureNodes nodes;
  private final Loads loads;
  private final long pauses;
  private final Path folder;
  private final Report log = new Report("soak-chores");
  private final List<Interval> locks = new ArrayList<>();
  private int migrations;
  private int backups;

  /// @param pauses multiplies the pauses between the statements
  Chores(SecureNodes nodes, Loads loads, int pauses) throws IOException {
    this.nodes = nodes;
    this.loads = loads;
    this.pauses = pauses;
    this.folder = Files.createDirectory(nodes.cluster().directory().resolve("backups"));
  }

  void start() {
    loads.run("migrations", this::migrate);
    loads.run("backups", this::backUp);
  }

  private void migrate() throws Exception {
    while (!loads.isEnding()) {
      for (String statement : MIGRATIONS.lines().toList()) {
        Instant begun = Instant.now();
        String output = repeat(statement);
        // A node that drains just after its answer ends the session with 57P01.
        if (statement.startsWith("CHECK") && !output.matches("(?s)FATAL: +57P01:.*")) {
          assertThat(output).as(statement).isEmpty();
        }
        if (statement.startsWith("ALTER TABLE tpcc_") && !statement.contains("VALIDATE")) {
          locks.add(new Interval(begun, Instant.now()));
        }
        migrations++;
        loads.rest(ofSeconds(12 * pauses));
      }
    }
  }

  private void backUp() throws Exception {
    do {
      repeat((backups++ % 6 == 0 ? "BACKUP INTO '" : "BACKUP INTO LATEST IN '") + folder + "'");
    } while (loads.rest(ofSeconds(90 * pauses)));
  }

  /// Repeats a statement as a deployment tool does, and returns all that psql has printed.
  private String repeat(String statement) throws Exception {
    for (int attempt = 1; ; attempt++) {
      Program.Result result = nodes.client().psql(statement);
      String output = (result.out() + result.err()).strip();
      String outcome = "attempt " + attempt + " of " + statement + ": " + output;
      log.say(Instant.now() + (result.status() == 0 ? " done, " : " failed, ") + outcome);
      if (result.status() == 0) {
        return output;
      }
      boolean isTransient = TRANSIENT.matcher(output).find() || !output.contains("ERROR:");
      if (!isTransient || attempt == ATTEMPTS) {
        throw new AssertionError(outcome);
      }
      Thread.sleep(ofSeconds(2));
    }
  }

  /// The times in which a migration held or awaited the lock of one of TPC-C's tables.
  List<Interval> locks() {
    return locks;
  }

  /// Fails if a job has failed, and returns a summary.
  String check() throws Exception {
    String failed =
        "SELECT kind, statement, error FROM massif_internal.massif_jobs WHERE status = 'failed'";
    assertThat(nodes.client().ask(failed)).as("the failed jobs").isEmpty();
    return migrations + " migrations, " + backups + " backups";
  }

  /// Makes a last incremental backup, restores it, and returns a client of that copy.
  Client restore() throws Exception {
    nodes
        .client()
        .ask(
            "BACKUP INTO LATEST IN '" + folder + "'",
            "RESTORE DATABASE massif FROM LATEST IN '%s' WITH new_db_name = 'restored'"
                .formatted(folder));
    return nodes.client().with("PGDATABASE", "restored");
  }
}
