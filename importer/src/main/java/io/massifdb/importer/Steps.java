package io.massifdb.importer;

import io.massifdb.importer.ImportState.Phase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The steps of an import, in their order. Each run begins at the target's [Phase], so the same
/// code serves a first run, a repeated command and a retry after the loss of a node.
final class Steps {
  /// The first key of the advisory lock that keeps two commands off one source: "mass" in ASCII.
  private static final int LOCK_CLASS = 0x6d617373;

  /// The session of a command that was killed takes a moment to end.
  private static final Duration LOCK_WAIT_MAX = Duration.ofSeconds(5);

  private static final int SOURCE_VERSION_MIN = 14;

  private final Servers servers;
  private final Plan plan;
  private final Output out;
  private final Gate gate;
  private final Slot slot;
  private final Subscription subscription;
  private final ImportState state;
  private final String databaseOid;
  private boolean fewerRights;

  /// Says when to cut over, once the checksums are equal.
  interface Decision {
    /// Returns false to leave the target following.
    boolean cutOver(Replication replication) throws ImportException;
  }

  /// @param sourceForNodes the connection keywords that differ for the target's nodes
  record Plan(
      String dumpProgram,
      Map<String, String> sourceForNodes,
      ImportState.Choices choices,
      Set<String> trustedRoutines,
      @Nullable TenantGrouping grouping,
      Decision decision) {}

  /// What the report was made from, and what the target is then given.
  private record Checked(SchemaFingerprint schema, SchemaDump dump, Globals globals) {}

  Steps(Servers servers, Plan plan, Output out) throws ImportException {
    this.servers = servers;
    this.plan = plan;
    this.out = out;
    fewerRights = plan.choices().fewerRights();
    servers.source().limitTo(plan.choices().scope());
    Server admin = servers.sourceAdmin();
    String database = servers.source().database();
    List<List<String>> rows =
        admin.rows(
            "SELECT oid, system_identifier FROM pg_database, pg_control_system() WHERE datname = "
                + Sql.literal(database));
    if (rows.isEmpty()) {
      throw new ImportException("the source has no database " + Sql.name(database));
    }
    databaseOid = rows.getFirst().get(0);
    gate = new Gate(admin, database);
    slot = new Slot(servers, databaseOid);
    subscription = new Subscription(servers.target(), slot.name());
    state = new ImportState(servers, rows.getFirst().get(1) + "/" + databaseOid);
  }

  /// The lock lies in the maintenance database, where it can be taken while the source is closed.
  private void lock() throws ImportException {
    Stopwatch waited = new Stopwatch();
    while (!servers
        .sourceAdmin()
        .holds("pg_try_advisory_lock(%s, '%s'::oid::int)".formatted(LOCK_CLASS, databaseOid))) {
      if (waited.isPast(LOCK_WAIT_MAX)) {
        throw new ImportException("another massif import is working on this source");
      }
      Stopwatch.pause(Duration.ofMillis(100));
    }
  }

  void check() throws ImportException {
    lock();
    if (state.phase() != Phase.NONE) {
      throw new ImportException("this import has begun already; leave out --check to resume it");
    }
    report();
  }

  void run() throws ImportException {
    lock();
    Phase phase = state.phase();
    if (phase == Phase.NONE) {
      createSchema(report());
      phase = Phase.SCHEMA_CREATED;
    } else if (phase != Phase.COMPLETE) {
      out.line("Resuming the import into " + Sql.name(servers.target().database()));
      resumeChoices();
    }
    if (phase == Phase.SCHEMA_CREATED) {
      subscribe();
      phase = Phase.SUBSCRIBED;
    }
    if (phase == Phase.CLOSING) {
      undoCutOver();
      phase = Phase.SUBSCRIBED;
    }
    if (phase == Phase.SUBSCRIBED && !replicate()) {
      out.line(
          "The target goes on following the source. Run this command with --cut-over to finish,"
              + " or with --abandon to give up");
      return;
    }
    if (phase != Phase.COMPLETE) {
      cleanUp();
    }
    if (gate.isOpen()) {
      throw new ImportException(
          "this import has cut over, but the source was opened again; what was written there since"
              + " is not at the target");
    }
    out.line(
        "The import is complete. The source's database keeps its data and refuses all connections."
            + " To open it: "
            + gate.opening());
  }

  /// A later command need not repeat the options that leave something out, and cannot change them.
  private void resumeChoices() throws ImportException {
    ImportState.Choices first = state.choices();
    Scope given = plan.choices().scope();
    if (!given.isEverything() && !given.equals(first.scope())) {
      throw new ImportException(
          "this import has begun %s; pass the same or no --exclude options, or start again after --abandon"
              .formatted(
                  first.scope().isEverything()
                      ? "with the whole database"
                      : first.scope().exclusions().stream()
                          .map(Scope.Exclusion::toString)
                          .sorted()
                          .collect(Collectors.joining(" ", "with ", ""))));
    }
    TenantGrouping grouping = plan.grouping();
    if (grouping != null && !grouping.isApplied(servers.target())) {
      throw new ImportException(
          "this import has begun without that --tenant-group; leave it out and use ALTER TABLE"
              + " afterwards, or start again after --abandon");
    }
    servers.source().limitTo(first.scope());
    fewerRights |= first.fewerRights();
  }

  private Checked report() throws ImportException {
    Server source = servers.source();
    out.line("Checking " + Sql.name(source.database()));
    requireOpen();
    if (source.majorVersion() < SOURCE_VERSION_MIN) {
      throw new ImportException(
          "the source must be PostgreSQL " + SOURCE_VERSION_MIN + " or later");
    }
    if (!servers.targetAdmin().isSuperuser()) {
      throw new ImportException("the import needs a superuser at the target; name one with -U");
    }
    Report report = new Report(fewerRights);
    SchemaFingerprint schema = SchemaFingerprint.of(source);
    Globals globals = new Globals(source, ServerDefaults.of(source, report::warn), fewerRights);
    if (slot.exists() || slot.hasPublication()) {
      report.block("the source has an import into another target; finish it, or run --abandon");
    }
    SourceChecks.run(source, report);
    TargetChecks.checkRoles(servers, report);
    boolean inPlace = TargetChecks.checkEmpty(servers, report) && servers.targetExists();
    SchemaDump dump = new SchemaDump(List.of(), List.of());
    try {
      dump = SchemaDump.of(source, plan.dumpProgram());
    } catch (ImportException e) {
      report.block(e.text());
    }
    String probe = subscription.probe(conninfo());
    Trial.run(servers, inPlace, slot.name() + "_trial", globals, dump, probe, plan, report);
    VersionCheck.run(source, servers.targetAdmin(), report);
    report.conclude(out);
    return new Checked(schema, dump, globals);
  }

  private void requireOpen() throws ImportException {
    if (!gate.isOpen()) {
      throw new ImportException(
          "the source's database refuses connections, as it does after a cut-over. To open it: "
              + gate.opening());
    }
  }

  /// One transaction, so an interruption leaves an empty database or all of it.
  private void createSchema(Checked checked) throws ImportException {
    Server target = servers.target();
    try {
      checked.schema().verify(servers.source());
    } catch (ImportException e) {
      throw new ImportException("the source's schema changed while it was read", "", true);
    }
    if (!servers.targetExists()) {
      servers.targetAdmin().run(DatabaseLocales.create(target.database(), servers.source()));
    }
    out.line("Creating the roles and the schema in " + Sql.name(target.database()));
    target.run("BEGIN");
    state.create(checked.schema(), checked.dump().atCutOver(), plan.choices());
    // The report has named what is left out.
    checked.globals().synchronize(target, state, _ -> {});
    List<String> statements = checked.dump().first();
    Stopwatch lastProgress = new Stopwatch();
    for (int i = 0; i < statements.size(); i++) {
      try {
        target.run(statements.get(i));
      } catch (ImportException e) {
        throw e.during(Excerpt.label(statements.get(i)));
      }
      if (lastProgress.isDue(Output.PROGRESS_INTERVAL)) {
        out.line("  %s of %s".formatted(i + 1, Output.count(statements.size(), "statement")));
      }
    }
    TenantGrouping grouping = plan.grouping();
    if (grouping != null) {
      grouping.apply(target, _ -> {});
    }
    target.run("COMMIT");
  }

  private void subscribe() throws ImportException {
    requireOpen();
    if (!slot.hasPublication()) {
      // The report has not seen a newer table, which may lack a replica identity.
      state.schema().verify(servers.source());
      slot.publish(state.id());
    }
    requireOwnPublication();
    if (!subscription.exists()) {
      out.line("Subscribing; this waits for the transactions that are open at the source");
      // An interrupted CREATE SUBSCRIPTION may have left it.
      slot.drop();
      subscription.create(conninfo());
    }
    state.enter(Phase.SUBSCRIBED);
  }

  private String conninfo() throws ImportException {
    Server source = servers.source();
    return Conninfo.forSubscription(source.address(), source.majorVersion(), plan.sourceForNodes());
  }

  private void requireOwnPublication() throws ImportException {
    if (!slot.isPublishedFor(state.id())) {
      throw new ImportException(
          "the source no longer publishes for this import; drop the target's database and start"
              + " again");
    }
  }

  /// The subscription is still there, so whatever the source takes from now on arrives too.
  private void undoCutOver() throws ImportException {
    if (slot.exists() && !gate.isOpen()) {
      gate.open();
      out.line("A cut-over was interrupted; the source accepts connections again");
    }
    state.enter(Phase.SUBSCRIBED);
  }

  /// Returns whether it has cut over.
  private boolean replicate() throws ImportException {
    Server source = servers.source();
    requireOpen();
    requireOwnPublication();
    SchemaFingerprint schema = state.schema();
    schema.verify(source);
    subscription.enable();
    Replication replication = new Replication(source, slot, subscription, schema, out);
    replication.awaitCopy();
    out.line("Following the changes with a lag of " + replication.catchUp());
    String comparedColumns = SchemaFingerprint.columnVersions(source);
    new Comparison(servers, replication, out).run();
    replication.verifyHealth();
    if (!plan.decision().cutOver(replication)) {
      return false;
    }
    // Roles and the database may change during an import, and no digest covers them.
    Report report = new Report(fewerRights);
    UnknownCatalog.check(source, report);
    report.requireNoBlocker();
    new CutOver(servers, state, replication, gate, out)
        .run(new Globals(source, ServerDefaults.of(source, _ -> {}), fewerRights), comparedColumns);
    return true;
  }

  private void cleanUp() throws ImportException {
    subscription.drop();
    slot.drop();
    if (servers.source().isConnected() || gate.isOpen()) {
      slot.dropPublication();
      out.line("Removed the subscription, the slot and the publication " + slot.name());
    } else {
      // Opening the source for this would let a writer in.
      out.line(
          "Removed the subscription and the slot. If you open the source again, run there: DROP"
              + " PUBLICATION IF EXISTS "
              + slot.name());
    }
    state.complete();
  }

  /// Frees the source even if the target is lost, since a slot keeps WAL until the disk is full.
  void abandon() throws ImportException {
    lock();
    Phase phase;
    try {
      phase = state.phase();
    } catch (ImportException e) {
      if (e.sqlState().isEmpty()) {
        throw e; // The target has answered, and holds the import of another source.
      }
      freeSource();
      throw new ImportException(
          "the target was not cleaned up, so drop its database when it is back: " + e.text());
    }
    if (phase == Phase.SWITCHED || phase == Phase.COMPLETE) {
      throw new ImportException(
          "this import has cut over and cannot be abandoned; leave out --abandon to finish it");
    }
    if (phase == Phase.CLOSING) {
      undoCutOver();
    }
    if (phase == Phase.NONE) {
      freeSource();
      return;
    }
    subscription.drop();
    // Another import may have begun since this one was abandoned without its target.
    if (!gate.isOpen() || !slot.hasPublication() || slot.isPublishedFor(state.id())) {
      freeSource();
    }
    state.discard();
    out.line(
        "Removed the subscription. The roles and the incomplete database stay at the target; to"
            + " start again: DROP DATABASE "
            + Sql.name(servers.target().database()));
  }

  private void freeSource() throws ImportException {
    slot.drop();
    if (gate.isOpen()) {
      slot.dropPublication();
      out.line("The source has no slot and no publication " + slot.name() + " any more");
    } else {
      out.line(
          "The source has no slot %s any more, and is closed. To open it: %s"
              .formatted(slot.name(), gate.opening()));
    }
  }

  /// Tells the user who is left with a failure what state the source is in.
  void describeSource(Output errors) {
    try {
      if (slot.exists()) {
        errors.line(
            "The source keeps WAL for the slot %s until the import is finished or abandoned (--abandon)."
                .formatted(slot.name()));
        if (!gate.isOpen()) {
          errors.line(
              "The source is closed. Run this command again: it finishes the cut-over or opens the"
                  + " source. If the target is lost for good: "
                  + gate.opening());
        }
      }
    } catch (ImportException _) {
      // The failure that is being reported says that the source is out of reach.
    }
  }
}
