package io.massifdb.distribution.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.harness.Loads;
import io.massifdb.distribution.harness.Report;
import io.massifdb.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One application on one server, from its installation in a new database to its last load. Its
/// logs and failed requests are attached to the report.
final class Trial implements AutoCloseable {
  private static final boolean IS_TRACED = Boolean.getBoolean("massif.applications.trace");
  private static final Duration BACKGROUND_PATIENCE = Duration.ofMinutes(3);

  private final String name;
  private final Application application;
  private final Report report;
  private final Database database;
  private final @Nullable ErrorTrace trace;
  private final Site site;
  private final Api api;
  private final List<String> failures = new ArrayList<>();
  private Duration installation = Duration.ZERO;

  /// @param unfinished how much of the application's background work was not done in the end
  /// @param exited the processes that have ended so far
  /// @param conflicts the lines of the logs that tell of one, also in background work
  record Figures(
      Duration installation,
      Load.Outcome load,
      Duration time,
      long unfinished,
      List<String> exited,
      long conflicts) {}

  /// @param directory a new folder for the application, whose name the attachments also get
  Trial(Application application, Path software, Path directory, Database database, Report report)
      throws IOException {
    this.name = directory.getFileName().toString();
    this.application = application;
    this.report = report;
    this.database = database;
    this.trace =
        IS_TRACED ? new ErrorTrace(database.port(), report.attachment(name + "-errors.sql")) : null;
    int port = trace == null ? database.port() : trace.port();
    this.site = new Site(software, directory, new Database(port, database.name()));
    this.api = new Api(site.url());
  }

  void install() throws Exception {
    Instant start = Instant.now();
    application.install(site, api);
    installation = Duration.between(start, Instant.now());
  }

  /// Runs the load, and waits for the background work that it has caused.
  Figures load() throws Exception {
    Instant start = Instant.now();
    Load.Outcome outcome = new Load(application, api).run();
    Instant limit = Instant.now().plus(BACKGROUND_PATIENCE);
    Await.await("the background work ends", BACKGROUND_PATIENCE.multipliedBy(2))
        .pollInterval(Duration.ofMillis(200))
        .until(() -> backlog() == 0 || !site.exited().isEmpty() || Instant.now().isAfter(limit));
    return figures(outcome, start);
  }

  Figures loadThrough(Loads.Task fault) throws Exception {
    failures.add("With the fault:");
    if (trace != null) {
      trace.write("-- With the fault:\n\n");
    }
    Instant start = Instant.now();
    return figures(new Load(application, api).runThrough(fault), start);
  }

  private Figures figures(Load.Outcome outcome, Instant start) throws Exception {
    Duration time = Duration.between(start, Instant.now());
    failures.addAll(outcome.failures());
    long conflicts =
        site.logs()
            .lines()
            .filter(line -> line.contains("could not serialize") || line.contains("deadlock det"))
            .count();
    return new Figures(installation, outcome, time, backlog(), site.exited(), conflicts);
  }

  private long backlog() throws SQLException {
    Optional<String> query = application.backlog();
    return query.isPresent() ? database.number(query.get()) : 0;
  }

  int acknowledged() {
    return api.acknowledged().size();
  }

  /// The acknowledged writes that the database does not have. It is asked directly, because the
  /// application may answer from a cache.
  List<String> lost() throws SQLException {
    assertThat(api.acknowledged()).as("acknowledged writes").isNotEmpty();
    return database.unmet(api.acknowledged());
  }

  @Override
  public void close() throws IOException {
    try (trace;
        site;
        api) {
      Files.writeString(report.attachment(name + ".log"), site.logs());
      Files.write(report.attachment(name + "-failures.txt"), failures);
    }
  }
}
