package io.massifdb.sqltests.backup;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.massifdb.backup.manifest.BackupCollection;
import io.massifdb.backup.manifest.BackupNames;
import io.massifdb.backup.manifest.BackupScope;
import io.massifdb.backup.schedule.Schedule;
import io.massifdb.backup.schedule.ScheduleState;
import io.massifdb.backup.schedule.ScheduleStore;
import io.massifdb.backup.schedule.ScheduleStore.Folders;
import io.massifdb.backup.schedule.Schedules;
import io.massifdb.cluster.holds.Holds;
import io.massifdb.cluster.job.Job;
import io.massifdb.kvapi.archive.ArchiveException;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.kvapi.archive.StoredFile;
import io.massifdb.server.process.NodeProcess;
import io.massifdb.server.seam.VirtualThreadScheduler;
import io.massifdb.server.seam.archive.NodeDestinations;
import io.massifdb.sqlengine.session.services.SqlServices;
import io.massifdb.sqltests.TestCluster;
import io.massifdb.testkit.SimulatedDestinations;
import io.massifdb.testkit.SimulatedDestinations.Operation;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// All three nodes advance the schedules at once here, as if each believed that it leads. The tests
/// make a run due by moving its time.
@Timeout(40)
@Tag("slow")
class BackupScheduleTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(3);

  private static final String RARELY = " RECURRING '@every 30000d' FULL BACKUP '@every 30000d'";
  private static final SimulatedDestinations STORAGE = new SimulatedDestinations();
  private static final List<Schedules> RUNNERS = new ArrayList<>();
  private static NodeDestinations.Mount mount;
  private static Connection sql;
  private static SqlServices services;
  private static ScheduleStore store;

  @BeforeAll
  static void prepare() throws SQLException {
    mount = NodeDestinations.mount("scheduled", STORAGE);
    for (NodeProcess process : CLUSTER.running().nodes()) {
      services = process.node().services();
      RUNNERS.add(new Schedules(process.node().backups(), new VirtualThreadScheduler()));
    }
    store = new ScheduleStore(services.transactions());
    sql = CLUSTER.connect(0);
    run(sql, "CREATE TABLE t (id int PRIMARY KEY)", "INSERT INTO t VALUES (1)", "CREATE USER ann");
  }

  @AfterAll
  static void finish() throws SQLException {
    mount.close();
    sql.close();
  }

  @AfterEach
  void dropSchedules() throws SQLException {
    STORAGE.beforeEach((_, _) -> {});
    STORAGE.setDown(false);
    for (Schedule schedule : store.all()) {
      run(sql, "DROP SCHEDULE " + schedule.id());
    }
  }

  @Test
  void aFullBackupAndIncrementalOnesRestore() throws SQLException {
    run(
        sql,
        "CREATE TABLE a (id int PRIMARY KEY)",
        "INSERT INTO a VALUES (1)",
        "CREATE SCHEDULE a FOR BACKUP TABLE a INTO 'scheduled://a?AWS_SECRET_ACCESS_KEY=HUSH'"
            + RARELY
            + " WITH SCHEDULE OPTIONS first_run = 'now'");
    roundsUntil(() -> state("a").last() != null);
    run(sql, "INSERT INTO a VALUES (2)");
    runOnce("a");

    assertThat(collection("a").chains()).containsExactly(state("a").chain());
    assertThat(collection("a").backups(state("a").chain())).hasSize(2);
    assertThat(jobs("a")).hasSize(2).noneMatch(job -> job.description().contains("HUSH"));
    assertThat(rows(sql, "SHOW SCHEDULES").getFirst())
        .contains("|a|ACTIVE|", "|succeeded|", "BACKUP TABLE a INTO")
        .doesNotContain("HUSH");
    assertThat(holds()).containsExactly("schedule " + schedule("a").id());
    run(sql, "DROP SCHEDULE a", "DROP TABLE a", "RESTORE TABLE a FROM LATEST IN 'scheduled://a'");
    assertThat(rows(sql, "SELECT id FROM a ORDER BY id")).containsExactly("1", "2");
    // A slower runner may take the hold once more, and releases it when it finds the schedule gone.
    roundsUntil(() -> holds().isEmpty());
  }

  @Test
  void aScheduleFollowsItsOwner() throws SQLException {
    run(sql, "CREATE ROLE hired SUPERUSER", "SET ROLE hired");
    create("owned", RARELY);
    run(sql, "RESET ROLE", "ALTER ROLE hired RENAME TO leaving", "ALTER ROLE leaving NOSUPERUSER");
    makeDue("owned");
    roundsUntil(() -> state("owned").last() != null);
    assertThat(rows(sql, "SHOW SCHEDULES").getFirst()).contains("\"leaving\" is not a superuser");
    assertThatThrownBy(() -> run(sql, "DROP ROLE leaving"))
        .hasMessageContaining("owner of schedule owned");
    run(sql, "REASSIGN OWNED BY leaving TO massif", "DROP ROLE leaving");
    runOnce("owned");
    assertThat(collection("owned").chains()).hasSize(1);
  }

  @Test
  void runsDoNotOverlapAndMissedOnesAreMadeUpOnce() throws SQLException {
    create("b", RARELY);
    CompletableFuture<Void> gate = new CompletableFuture<>();
    STORAGE.beforeEach((operation, _) -> {
      if (operation == Operation.PUT) {
        gate.join();
      }
    });
    makeDue("b");
    roundsUntil(() -> state("b").running() != null);
    makeDue("b");
    someRounds();
    assertThat(jobs("b")).hasSize(1);

    run(sql, "PAUSE SCHEDULE b");
    gate.complete(null);
    roundsUntil(() -> state("b").running() == null);
    someRounds();
    assertThat(jobs("b")).hasSize(1);
    assertThat(rows(sql, "SHOW SCHEDULES").getFirst()).contains("|PAUSED|null|");

    run(sql, "RESUME SCHEDULE 'b'");
    roundsUntil(() -> jobs("b").size() > 1 && state("b").running() == null);
    someRounds();
    assertThat(jobs("b")).hasSize(2);
    assertThat(state("b").nextRunMillis()).isGreaterThan(System.currentTimeMillis());
  }

  @Test
  void aFullBackupIsMadeWhenItIsDueOrNoIncrementalOneCanBe() throws SQLException {
    create("c", RARELY);
    String first = runOnce("c").chain();
    collection("c").deleteChain(first);
    String second = runOnce("c").chain();
    String hold = "schedule " + schedule("c").id();
    services.history().holds().release(hold, hold);
    String third = runOnce("c").chain();
    store.update(schedule("c").id(), (_, state) -> state.withTimes(state.nextRunMillis(), 1));
    String fourth = runOnce("c").chain();

    assertThat(runOnce("c").chain()).isEqualTo(fourth);
    assertThat(List.of(first, second, third, fourth)).doesNotHaveDuplicates();
    assertThat(collection("c").chains()).containsExactly(second, third, fourth);
  }

  @Test
  void retentionKeepsThePeriodCoveredAndSparesOtherBackups() throws SQLException {
    for (int i = 0; i < 4; i++) {
      run(sql, "BACKUP TABLE t INTO 'scheduled://d'");
    }
    List<String> old = collection("d").chains();
    String manual = old.get(0);
    String first = old.get(1);
    String second = old.get(2);
    String damaged = old.get(3);
    create("d", " RECURRING '@yearly' WITH SCHEDULE OPTIONS retention = '1 second'");
    List.of(first, second, damaged).forEach(chain -> remember("d", Folders.CHAINS, chain));
    // A slow run is itself beyond the period when it ends, and would then replace all the others.
    failReads("d", chain -> !old.contains(chain), ArchiveException.Kind.MISSING);
    Destination destination = STORAGE.open("scheduled://d");
    destination.list(damaged).stream()
        .filter(file -> !file.name().endsWith("manifest.mbk"))
        .forEach(file -> destination.delete(file.name()));
    roundsUntil(
        () -> services.transactions().now().millis() > BackupNames.end(damaged).millis() + 1000);
    String newest = runOnce("d").chain();

    roundsUntil(() -> destination.list(first).isEmpty());
    assertThat(collection("d").chains()).containsExactly(manual, second, damaged, newest);
    assertThat(holds()).noneMatch(name -> name.startsWith("schedule"));
  }

  @Test
  void retentionDeletesNothingWithinItsPeriod() throws SQLException {
    create("young", " RECURRING '@yearly' WITH SCHEDULE OPTIONS retention = '1 hour'");
    List<String> made = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      made.add(runOnce("young").chain());
    }
    someRounds();
    assertThat(collection("young").chains()).isEqualTo(made);
  }

  @Test
  void retentionSparesAChainUntilItsRestoreHasEnded() throws SQLException {
    run(sql, "BACKUP TABLE t INTO 'scheduled://w'", "BACKUP TABLE t INTO 'scheduled://w'");
    run(sql, "BACKUP TABLE t INTO 'scheduled://w'");
    List<String> old = collection("w").chains();
    String read = old.getFirst();
    create("w", " RECURRING '@yearly' WITH SCHEDULE OPTIONS retention = '1 second'");
    old.forEach(chain -> remember("w", Folders.CHAINS, chain));
    STORAGE.beforeEach((operation, name) -> {
      if (operation == Operation.GET && name.startsWith(read) && !name.endsWith("manifest.mbk")) {
        throw new ArchiveException(ArchiveException.Kind.UNAVAILABLE, "not yet");
      }
    });
    String restore =
        "RESTORE TABLE t FROM '%s' IN 'scheduled://w' WITH detached, new_table_name = 'w'"
            .formatted(read);
    String job = rows(sql, restore).getFirst().replaceFirst("\\|.*", "");
    run(sql, "PAUSE JOB " + job);
    long expiry = BackupNames.end(old.getLast()).millis() + 1000;
    roundsUntil(() -> services.transactions().now().millis() > expiry);
    runOnce("w");
    roundsUntil(() -> !collection("w").chains().contains(old.get(1)));
    assertThat(collection("w").chains()).contains(read);

    STORAGE.beforeEach((_, _) -> {});
    run(sql, "RESUME JOB " + job);
    services.jobs().await(Long.parseLong(job), () -> {}).requireSuccess();
    assertThat(rows(sql, "SELECT id FROM w")).contains("1");
    runOnce("w");
    roundsUntil(() -> !collection("w").chains().contains(read));
  }

  @Test
  void retentionDeletesNothingWhileItCannotReadTheNewerBackup() throws SQLException {
    run(sql, "BACKUP TABLE t INTO 'scheduled://k'", "BACKUP TABLE t INTO 'scheduled://k'");
    List<String> old = collection("k").chains();
    create("k", " RECURRING '@yearly' WITH SCHEDULE OPTIONS retention = '1 second'");
    old.forEach(chain -> remember("k", Folders.CHAINS, chain));
    failReads("k", chain -> !chain.equals(old.getFirst()), ArchiveException.Kind.FORBIDDEN);
    long expiry = BackupNames.end(old.getLast()).millis() + 1000;
    roundsUntil(() -> services.transactions().now().millis() > expiry);
    String newest = runOnce("k").chain();

    // The failure is the mark that the deletion has run.
    roundsUntil(() -> state("k").cleanupError().contains("not readable"));
    assertThat(collection("k").chains()).containsExactly(old.getFirst(), old.getLast(), newest);
  }

  @Test
  void aBackupThatAFailedJobHadPublishedIsKept() throws SQLException {
    run(
        sql,
        "CREATE TABLE l AS SELECT 1 AS id",
        "BACKUP TABLE l INTO 'scheduled://l'",
        "INSERT INTO l VALUES (2)",
        "BACKUP TABLE l INTO LATEST IN 'scheduled://l'",
        "DROP TABLE l");
    String chain = collection("l").chains().getFirst();
    create("l", " RECURRING '@yearly' WITH SCHEDULE OPTIONS retention = '1 day'");
    remember("l", Folders.LEFTOVERS, BackupNames.folder(chain, chain));
    String newest = runOnce("l").chain();
    roundsUntil(() -> store.folders(schedule("l").id(), Folders.LEFTOVERS).isEmpty());

    run(sql, "RESTORE TABLE l FROM '" + chain + "' IN 'scheduled://l'");
    assertThat(rows(sql, "SELECT id FROM l ORDER BY id")).containsExactly("1", "2");
    assertThat(store.folders(schedule("l").id(), Folders.CHAINS)).containsExactly(chain, newest);
  }

  @Test
  void failuresAreShownAndTheirLeftoversDeleted() throws SQLException {
    create("e", RARELY);
    STORAGE.setDown(true);
    assertThat(runOnce("e").last().error()).contains("it is down");
    assertThat(state("e").nextRunMillis()).isLessThan(System.currentTimeMillis() + 120_000);
    assertThat(jobs("e")).isEmpty();
    STORAGE.setDown(false);

    STORAGE.beforeEach((operation, name) -> {
      if (operation == Operation.DELETE
          || (operation == Operation.PUT && name.endsWith("manifest.mbk"))) {
        throw new ArchiveException(ArchiveException.Kind.FULL, "no space");
      }
    });
    runOnce("e");
    assertThat(rows(sql, "SHOW SCHEDULES").getFirst()).contains("|failed|no space|");
    List<StoredFile> leftovers = STORAGE.open("scheduled://e").list("");
    assertThat(leftovers).isNotEmpty();

    STORAGE.beforeEach((_, _) -> {});
    assertThat(runOnce("e").last().status()).isEqualTo("succeeded");
    roundsUntil(
        () -> STORAGE.open("scheduled://e").list("").stream().noneMatch(leftovers::contains));
    assertThat(collection("e").chains()).containsExactly(state("e").chain());
  }

  @ParameterizedTest
  @CsvSource({"named, false", "listed, true"})
  void aScheduleFollowsThePartitionsOfItsTable(String name, boolean storesPartitions)
      throws SQLException {
    run(
        sql,
        "CREATE TABLE p (id int PRIMARY KEY) PARTITION BY LIST (id)",
        "CREATE TABLE p1 PARTITION OF p FOR VALUES IN (1); INSERT INTO p VALUES (1)",
        "CREATE SCHEDULE %s FOR BACKUP TABLE p INTO 'scheduled://%s'".formatted(name, name)
            + RARELY);
    if (storesPartitions) {
      // This is how format 6 stores a schedule.
      Schedule made = schedule(name);
      BackupScope scope =
          made.task().scope().withPartitions(services.catalog().latest().relations());
      store.drop(made.id());
      assertThat(
              store.create(
                  new Schedule(
                      made.id(),
                      name,
                      made.owner(),
                      made.createdMillis(),
                      made.command(),
                      new Schedule.Task(scope, made.task().uri(), null, true),
                      made.timing(),
                      made.state())))
          .isTrue();
    }
    String chain = runOnce(name).chain();
    assertThat(
            services
                .history()
                .holds()
                .find("schedule " + schedule(name).id())
                .orElseThrow()
                .spans())
        .containsExactly(Holds.EVERYTHING);
    run(sql, "CREATE TABLE p2 PARTITION OF p DEFAULT; INSERT INTO p VALUES (2)");
    String both = rows(sql, "SELECT massif_cluster_time()").getFirst();
    run(sql, "DROP TABLE p1");
    if (!storesPartitions) {
      run(sql, "ALTER TABLE p RENAME TO q");
    }
    assertThat(runOnce(name).last().error()).isEmpty();
    assertThat(collection(name).backups(chain)).hasSize(2);
    run(sql, "DROP TABLE IF EXISTS p, q");
    assertThat(runOnce(name).last().error()).contains("was dropped");

    run(
        sql,
        "RESTORE TABLE p FROM LATEST IN 'scheduled://%s' AS OF SYSTEM TIME '%s'"
            .formatted(name, both));
    assertThat(rows(sql, "SELECT id FROM p ORDER BY id")).containsExactly("1", "2");
    run(sql, "DROP TABLE p");
  }

  @Test
  void aDroppedTableFailsTheRun() throws SQLException {
    run(
        sql,
        "CREATE TABLE f (id int)",
        "CREATE SCHEDULE f FOR BACKUP TABLE f INTO 'scheduled://f'" + RARELY,
        "DROP TABLE f");
    assertThat(runOnce("f").last().error()).contains("was dropped");
  }

  @Test
  void theDestinationIsTriedOnEveryNode() {
    STORAGE.setDown(true);
    assertThat(failure(() -> create("g", RARELY)).getSQLState()).isEqualTo("58030");
    STORAGE.setDown(false);
    AtomicInteger reads = new AtomicInteger();
    STORAGE.beforeEach((operation, _) -> {
      if (operation == Operation.GET && reads.incrementAndGet() == 3) {
        throw new ArchiveException(ArchiveException.Kind.FORBIDDEN, "not here");
      }
    });

    assertThat(failure(() -> create("g", RARELY)).getMessage())
        .containsPattern("node \\d: not here");
    assertThat(store.all()).isEmpty();
    assertThat(STORAGE.open("scheduled://g").list("")).isEmpty();
  }

  @Test
  void takesParametersAndHasDefaults() throws SQLException {
    String create =
        "CREATE SCHEDULE IF NOT EXISTS ? FOR BACKUP INTO ? WITH encryption_passphrase = ?"
            + " RECURRING ? WITH SCHEDULE OPTIONS (first_run = ?, retention = ?)";
    List<String> values =
        List.of("h", "scheduled://h", "HUSH", "@hourly", "2090-01-01 00:00+00", "1 month 2 hours");
    try (PreparedStatement statement = sql.prepareStatement(create)) {
      for (int i = 0; i < values.size(); i++) {
        statement.setString(i + 1, values.get(i));
      }
      try (ResultSet row = statement.executeQuery()) {
        assertThat(row.next()).isTrue();
        assertThat(row.getTimestamp("next_run").toInstant()).isEqualTo("2090-01-01T00:00:00Z");
        assertThat(row.getString("full_recurrence")).isEqualTo("@daily");
        assertThat(row.getString("retention")).isEqualTo("31 days 02:00:00");
        assertThat(row.getString("command")).doesNotContain("HUSH");
      }
      assertThat(statement.executeQuery().next()).isFalse();
      assertThat(statement.getWarnings().getMessage()).contains("already exists, skipping");
    }
    assertThat(schedule("h").task().passphrase()).isEqualTo("HUSH");
    assertThat(failure(() -> create("h", RARELY)).getSQLState()).isEqualTo("42710");
    run(sql, "DROP SCHEDULE IF EXISTS nothing");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "22023 | x FOR BACKUP INTO 'scheduled://x' RECURRING 'HUSH'",
        "22023 | x FOR BACKUP INTO 'scheduled://x' RECURRING '@daily' FULL BACKUP '0 0 30 2 *'",
        "22023 | x FOR BACKUP INTO 'HUSH:HUSH@x' RECURRING '@daily'",
        "22023 | x FOR BACKUP INTO 'scheduled://x' DAILY retention = '30'",
        "22023 | x FOR BACKUP INTO 'scheduled://x' DAILY retention = '-1 day'",
        "22023 | x FOR BACKUP INTO 'scheduled://x' DAILY first_run = 'infinity'",
        "0A000 | x FOR BACKUP INTO 'scheduled://x' DAILY on_previous_running = 'start'",
        "0A000 | x FOR BACKUP INTO 'scheduled://x' WITH detached RECURRING '@daily'",
        "0A000 | x FOR BACKUP TABLE public.* INTO 'scheduled://x' RECURRING '@daily'",
        "42P01 | x FOR BACKUP TABLE nothing INTO 'scheduled://x' RECURRING '@daily'",
        "42602 | '12' FOR BACKUP INTO 'scheduled://x' RECURRING '@daily'",
        "42601 | x FOR BACKUP INTO LATEST IN 'scheduled://x' RECURRING '@daily'"
      })
  void badDefinitionsAreRefused(String state, String rest) {
    String text = rest.replace("DAILY", "RECURRING '@daily' WITH SCHEDULE OPTIONS");
    SQLException failure = failure(() -> run(sql, "CREATE SCHEDULE " + text));
    assertThat(failure.getSQLState()).as(failure.getMessage()).isEqualTo(state);
    assertThat(failure.getMessage()).doesNotContain("HUSH");
    assertThat(store.all()).isEmpty();
  }

  @Test
  void schedulesAreForSuperusers() throws SQLException {
    create("i", RARELY);
    try (Connection ann = CLUSTER.connect(1, "ann", "massif")) {
      for (String statement :
          List.of(
              "SHOW SCHEDULES",
              "PAUSE SCHEDULE i",
              "RESUME SCHEDULE i",
              "DROP SCHEDULE i",
              "CREATE SCHEDULE j FOR BACKUP INTO 'scheduled://j'" + RARELY)) {
        assertThat(failure(() -> run(ann, statement)).getSQLState()).isEqualTo("42501");
      }
    }
    assertThat(failure(() -> run(sql, "PAUSE SCHEDULE j")).getSQLState()).isEqualTo("42704");
  }

  private static void create(String name, String rest) throws SQLException {
    run(
        sql,
        "CREATE SCHEDULE %1$s FOR BACKUP TABLE t INTO 'scheduled://%1$s'".formatted(name) + rest);
  }

  /// Records a folder as one that the schedule has written.
  private static void remember(String name, Folders kind, String folder) {
    long id = schedule(name).id();
    store.update(
        id,
        (transaction, state) -> {
          kind.add(transaction, id, folder);
          return state;
        });
  }

  /// Fails the reads of these chains, once the schedule has recorded them as its own.
  private static void failReads(String name, Predicate<String> chains, ArchiveException.Kind kind) {
    long id = schedule(name).id();
    STORAGE.beforeEach((operation, file) -> {
      if (operation == Operation.GET
          && store.folders(id, Folders.CHAINS).stream().filter(chains).anyMatch(file::startsWith)) {
        throw new ArchiveException(kind, "not readable");
      }
    });
  }

  /// As if every run since 1970 had been missed.
  private static void makeDue(String name) {
    store.update(schedule(name).id(), (_, state) -> state.withTimes(1, state.nextFullMillis()));
  }

  private static ScheduleState runOnce(String name) {
    ScheduleState.Result before = state(name).last();
    makeDue(name);
    roundsUntil(() -> state(name).last() != null && !state(name).last().equals(before));
    return state(name);
  }

  /// Runs rounds of the schedulers until `condition` holds.
  private static void roundsUntil(BooleanSupplier condition) {
    await("the schedules have got there", Duration.ofSeconds(20))
        .pollInterval(Duration.ofMillis(15))
        .untilAsserted(() -> {
          boolean holds = condition.getAsBoolean();
          if (!holds) {
            RUNNERS.forEach(Schedules::round);
          }
          assertThat(holds).as(() -> store.all().toString()).isTrue();
        });
  }

  private static void someRounds() {
    AtomicInteger rounds = new AtomicInteger();
    roundsUntil(() -> rounds.incrementAndGet() > 8);
  }

  private static Schedule schedule(String name) {
    return store.all().stream().filter(it -> it.name().equals(name)).findFirst().orElseThrow();
  }

  private static ScheduleState state(String name) {
    return schedule(name).state();
  }

  private static List<Job> jobs(String name) {
    return services.jobs().all().stream()
        .filter(job -> job.description().startsWith("schedule " + name + ","))
        .toList();
  }

  /// Other tests' backups by hand have holds too, of four hours.
  private static List<String> holds() {
    long later = System.currentTimeMillis() + Duration.ofHours(1).toMillis();
    return services.history().holds().all().stream()
        .filter(
            hold -> hold.name().startsWith("schedule") || hold.bound().expiry().millis() < later)
        .map(hold -> hold.name())
        .toList();
  }

  private static BackupCollection collection(String name) {
    return new BackupCollection(STORAGE.open("scheduled://" + name));
  }

  private static SQLException failure(ThrowingCallable action) {
    SQLException failure = catchThrowableOfType(SQLException.class, action);
    assertThat((Throwable) failure).isNotNull();
    return failure;
  }
}
