package io.massifdb.backup.restore;

import static io.massifdb.expression.SqlException.invalidParameter;

import io.massifdb.backup.archive.DataFiles;
import io.massifdb.backup.archive.Seal;
import io.massifdb.backup.export.BackupServices;
import io.massifdb.backup.manifest.BackupChain;
import io.massifdb.backup.manifest.BackupCollection;
import io.massifdb.backup.manifest.BackupNames;
import io.massifdb.backup.manifest.BackupScope;
import io.massifdb.backup.manifest.Coverage;
import io.massifdb.backup.restore.catalog.EntryRewriter;
import io.massifdb.backup.restore.catalog.IdAssignment;
import io.massifdb.backup.restore.catalog.IdMap;
import io.massifdb.backup.restore.catalog.LiveObjects;
import io.massifdb.backup.restore.catalog.LossReport;
import io.massifdb.backup.restore.catalog.PastCatalog;
import io.massifdb.backup.restore.catalog.Restoration;
import io.massifdb.backup.restore.catalog.RestoreCodec;
import io.massifdb.backup.restore.catalog.RestoreDetails;
import io.massifdb.backup.restore.catalog.RestoreRequest;
import io.massifdb.backup.restore.catalog.RestoreRequest.Skipped;
import io.massifdb.backup.restore.catalog.RestoreSource;
import io.massifdb.backup.restore.catalog.RestoreTargets;
import io.massifdb.backup.restore.catalog.RestoreTasks;
import io.massifdb.backup.restore.catalog.RestoredGroups;
import io.massifdb.backup.restore.catalog.ReturningPolicies;
import io.massifdb.backup.restore.catalog.Selection;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.cluster.job.Job;
import io.massifdb.cluster.job.JobDefinition;
import io.massifdb.cluster.job.JobKind;
import io.massifdb.cluster.job.JobProgress;
import io.massifdb.ddl.definition.EarlierBehaviour;
import io.massifdb.ddl.store.IdCounter;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlengine.state.authorization.Authorizer;
import io.massifdb.sqlengine.state.sequence.SavedPositions;
import io.massifdb.sqlengine.statement.job.JobArguments;
import io.massifdb.sqlengine.statement.job.JobRows;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlfrontend.tree.BackupTargets;
import io.massifdb.sqlfrontend.tree.JobStatement;
import io.massifdb.sqlfrontend.tree.TextArgument;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Turns a RESTORE statement into a job. It reports every error that the manifests, a file listing
/// and the catalog reveal. The job then reads every file before it writes.
public final class RestoreCommand {
  public static final List<Column> COLUMNS =
      List.of(
          JobRows.column("job_id", SqlType.INT8),
          JobRows.column("status", SqlType.TEXT),
          JobRows.column("fraction_completed", SqlType.FLOAT8),
          JobRows.column("rows", SqlType.INT8),
          JobRows.column("bytes", SqlType.INT8));

  private static final String NEW_NAME = "new_db_name";
  private static final String NEW_TABLE_NAME = "new_table_name";
  private static final String INTO = "into_db";
  private static final String PASSPHRASE = "encryption_passphrase";
  private static final String DETACHED = "detached";
  private static final int NAME_BYTES_MAX = 63;

  private final AttendedJob attended;
  private final SessionContext session;
  private final BackupServices services;
  private final JobStatement.Restore statement;
  private final JobArguments arguments;

  public RestoreCommand(
      AttendedJob attended, JobStatement.Restore statement, JobArguments arguments) {
    this.attended = attended;
    this.session = attended.session();
    this.services = attended.services();
    this.statement = statement;
    this.arguments = arguments;
  }

  /// @param await waits for a job to succeed, and returns it
  public void run(JobRows rows, UnaryOperator<Job> await) {
    TextArgument uri = statement.uri();
    Job job = uri == null ? fromHistory(rows) : fromBackup(uri, rows, await);
    JobProgress progress = job.progress();
    rows.row(job.id(), job.status().text(), progress.fraction(), progress.rows(), progress.bytes());
  }

  private Job fromHistory(JobRows rows) {
    Set<Skipped> skipped = skipped();
    for (String option : List.of(PASSPHRASE, DETACHED)) {
      if (statement.options().containsKey(option)) {
        throw invalidParameter(option + " is for RESTORE from a backup");
      }
    }
    HistorySource source = new HistorySource(attended.runner(), statement.asOf(), arguments);
    CatalogSnapshot then = source.then();
    String current =
        then.database(session.databaseId())
            .or(() -> source.today().database(session.databaseId()))
            .map(Descriptor::name)
            .orElse("");
    BackupScope targets =
        new RestoreTargets(
                then,
                BackupScope.CLUSTER,
                current,
                session.searchPath().named(),
                /* fromHistory= */ true)
            .resolve(statement.targets());
    RestoreRequest request =
        new RestoreRequest(
            targets,
            database(),
            skipped,
            session.user().current(),
            table(targets),
            Map.of(),
            /* fromHistory= */ true);
    Set<Long> databases =
        new TreeSet<>(
            Each.map(targets.ids(), id -> then.relation(id).map(Relation::databaseId).orElse(id)));
    if (!session.user().rights().isUnrestricted()
        && (request.database() != null || !databases.equals(Set.of(session.databaseId())))) {
      throw Authorizer.refusal("must be superuser to restore tables from or into another database");
    }
    PastCatalog past =
        source.catalogOf(databases, request.isOfTables() && request.database() == null);
    String description = "RESTORE " + targetsText() + source.clause();
    if (request.isOfTables()) {
      return finished(
          new TableRestore(attended, statement, source, past)
              .run(request, description, rows::warn));
    }
    return finished(
        source.restoreDatabases(
            attended,
            JobKind.RESTORE,
            description,
            past,
            Selection.of(past.catalog(), request),
            rows::warn));
  }

  private Job finished(long id) {
    return services.jobs().await(id, session.interruption()::check);
  }

  private Job fromBackup(TextArgument location, JobRows rows, UnaryOperator<Job> await) {
    boolean detached = arguments.flag(statement.options(), DETACHED, false);
    Set<Skipped> skipped = skipped();
    String database = database();
    String uri = arguments.text(location);
    Destination destination = services.backups().open(uri);
    BackupCollection collection = new BackupCollection(destination);
    TextArgument named = statement.chain();
    String name = collection.resolve(named == null ? null : arguments.text(named));
    Seal seal = collection.seal(name, arguments.secret(statement.options(), PASSPHRASE));
    Timestamp asked = asOf();
    BackupChain whole = load(collection, name, seal, asked);
    Timestamp moment = asked == null ? whole.to() : asked;
    BackupChain chain = new BackupChain(whole.upTo(moment));

    CatalogSnapshot source = chain.catalogAt(moment);
    CatalogSnapshot target = services.catalog().loadNewest();
    String current = target.database(session.databaseId()).map(Descriptor::name).orElse("");
    RestoreTargets names =
        new RestoreTargets(
            source,
            chain.last().scope(),
            current,
            session.searchPath().named(),
            /* fromHistory= */ false);
    BackupScope targets = names.resolve(statement.targets());
    RestoreRequest request =
        new RestoreRequest(
            targets,
            database,
            skipped,
            session.user().current(),
            table(targets),
            Map.of(),
            /* fromHistory= */ false);
    boolean sameCluster = chain.last().clusterId().equals(services.backups().clusterId());
    Selection selection =
        Selection.of(source, LiveObjects.offeredTo(request, source, target, sameCluster));
    new Coverage(chain).require(selection.owners(), source);
    if (detached && selection.refersToLiveTables()) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "a detached restore cannot validate foreign keys to existing tables")
          .withHint("Leave out detached, or use WITH skip_missing_foreign_keys.");
    }

    long highestId = IdCounter.highest(chain.last().systemEntries());
    IdMap ids =
        RestoredGroups.assigned(
            selection, IdAssignment.of(selection, target, highestId, sameCluster), target);
    Restoration restoration = new Publishing(services, selection, ids).check(target);
    CatalogSnapshot restored = restoration.catalog();
    Set<String> remarks = new LinkedHashSet<>(restoration.remarks());
    remarks.addAll(names.remarks(statement.targets()));
    remarks.addAll(EntryRewriter.remarks(selection));
    if (chain.manifests().getFirst().clusterFormat() <= EarlierBehaviour.LAST_FORMAT) {
      remarks.addAll(EarlierBehaviour.ofChangedFunctions(selection.chosen().relations(), source));
    }
    LossReport losses = new LossReport(selection, ids, source, restored, sameCluster);
    remarks.addAll(losses.lines(List.of(), Map.of()));
    List<ReturningPolicies.Lost> restrictions = losses.restrictions().lost();
    if (detached && !restrictions.isEmpty()) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "a detached restore cannot give existing tables their restrictive policies back")
          .withHint("Leave out detached.");
    }
    remarks.addAll(
        RestoredSequences.remarks(selection, new SavedPositions(chain.last().systemEntries())));
    remarks.addAll(
        new LiveSequences(
                selection,
                ids,
                List.of(),
                sameCluster ? source : CatalogSnapshot.empty(),
                restored,
                attended.runner().sequences(restored, session.interruption()::check))
            .doubts());
    if (request.isOfCluster()) {
      RestoreRunner.settings(chain).forEach(services.storedSettings()::check);
    }
    Function<IdMap, RestoreDetails> details =
        it ->
            RestoreDetails.of(
                new RestoreSource(uri, seal, moment),
                chain,
                selection,
                it,
                services.settings().get(RestoreSettings.PIECE_SIZE));
    DataFiles.requireAll(
        destination,
        name,
        RestoreTasks.of(0, details.apply(ids), selection, RestoreRunner.files(chain)).files());

    long first =
        IdCounter.take(services.catalog().entries(), ids.renumbered().size(), ids.first() - 1);
    RestoreDetails planned =
        details.apply(RestoredGroups.assigned(selection, ids.startingAt(first), target));
    String description = description(name, destination, moment);
    remarks.forEach(rows::warn);
    if (selection.refersToLiveTables() || !restrictions.isEmpty()) {
      ReturningPolicies policies =
          new ReturningPolicies(restrictions, planned.ids(), source, sameCluster);
      return finished(runAttended(description, selection, planned, policies, rows));
    }
    Job started =
        services
            .jobs()
            .start(
                new JobDefinition(
                    services.catalog().newId(),
                    JobKind.RESTORE,
                    description,
                    request.user(),
                    RestoreCodec.encode(planned)));
    return detached ? started : await.apply(started);
  }

  private long runAttended(
      String description,
      Selection selection,
      RestoreDetails details,
      ReturningPolicies policies,
      JobRows rows) {
    SessionPublishing ending =
        new SessionPublishing(attended.transaction(), statement, selection, details.ids());
    Set<String> remarks = new LinkedHashSet<>();
    long id =
        attended.run(
            JobKind.RESTORE,
            description,
            details.chain(),
            selection,
            details.ids(),
            (run, cancelled) ->
                attended
                    .runner()
                    .restore(
                        run,
                        details,
                        cancelled,
                        publishing ->
                            ending.run(
                                run,
                                publishing,
                                List.of(),
                                () -> remarks.addAll(ending.giveBack(policies)))));
    remarks.forEach(rows::warn);
    return id;
  }

  private @Nullable String table(BackupScope targets) {
    String renamed = newName(NEW_TABLE_NAME);
    if (renamed == null) {
      return null;
    }
    if (targets.kind() != BackupScope.Kind.TABLES || targets.ids().size() > 1) {
      throw invalidParameter(NEW_TABLE_NAME + " is for RESTORE TABLE with one table");
    }
    return renamed;
  }

  private @Nullable String newName(String option) {
    String name = arguments.secret(statement.options(), option);
    if (name != null
        && (name.isEmpty() || name.getBytes(StandardCharsets.UTF_8).length > NAME_BYTES_MAX)) {
      throw invalidParameter(option + " must have 1 to " + NAME_BYTES_MAX + " bytes");
    }
    return name;
  }

  private Set<Skipped> skipped() {
    List<String> known =
        new ArrayList<>(List.of(NEW_NAME, NEW_TABLE_NAME, INTO, PASSPHRASE, DETACHED));
    Set<Skipped> skipped = EnumSet.noneOf(Skipped.class);
    for (Skipped kind : Skipped.values()) {
      known.add(kind.option());
      if (arguments.flag(statement.options(), kind.option(), false)) {
        skipped.add(kind);
      }
    }
    arguments.requireKnown(statement.options(), known.toArray(String[]::new));
    return skipped;
  }

  private @Nullable String database() {
    BackupTargets targets = statement.targets();
    String renamed = newName(NEW_NAME);
    String into = arguments.secret(statement.options(), INTO);
    if (renamed != null
        && (targets.kind() != BackupTargets.Kind.DATABASES || targets.names().size() > 1)) {
      throw invalidParameter(NEW_NAME + " is for RESTORE DATABASE with one database");
    }
    if (into != null && targets.kind() != BackupTargets.Kind.TABLES) {
      throw invalidParameter(INTO + " is for RESTORE TABLE");
    }
    return renamed != null ? renamed : into;
  }

  /// This cluster's clock may be behind the backup's, so it is used only for a relative time.
  private @Nullable Timestamp asOf() {
    TextArgument asOf = statement.asOf();
    if (asOf == null) {
      return null;
    }
    boolean relative = arguments.text(asOf).strip().startsWith("-");
    return arguments.moment(
        asOf, (relative ? services.transactions().now() : Timestamp.MAX).millis());
  }

  /// Avoids reading backups after the moment if it can, so that damage to them does not matter.
  private static BackupChain load(
      BackupCollection collection, String chain, Seal seal, @Nullable Timestamp moment) {
    if (moment == null) {
      return collection.load(chain, seal);
    }
    return collection.backups(chain).stream()
        .filter(backup -> !BackupNames.end(backup).isBefore(moment))
        .findFirst()
        .map(backup -> collection.load(chain, backup, seal))
        .filter(first -> first.last().covers(moment))
        .orElseGet(() -> collection.load(chain, seal));
  }

  private String targetsText() {
    BackupTargets targets = statement.targets();
    String names =
        targets.names().stream()
            .map(name ->
                name.names.stream()
                    .map(part -> part.isEmpty() ? "*" : Quoting.identifier(part))
                    .collect(Collectors.joining(".")))
            .collect(Collectors.joining(", "));
    return switch (targets.kind()) {
      case CLUSTER -> "";
      case DATABASES -> "DATABASE " + names + " ";
      case TABLES -> "TABLE " + names + " ";
    };
  }

  private String description(String chain, Destination destination, Timestamp moment) {
    return "RESTORE %sFROM '%s' IN %s AS OF SYSTEM TIME '%s'"
        .formatted(
            targetsText(),
            chain,
            Quoting.literal(destination.location()),
            Instant.ofEpochMilli(moment.millis()));
  }
}
