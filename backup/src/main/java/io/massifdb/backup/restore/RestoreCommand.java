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
import io.massifdb.backup.restore.catalog.LostForeignKeys;
import io.massifdb.backup.restore.catalog.RestoreCodec;
import io.massifdb.backup.restore.catalog.RestoreDetails;
import io.massifdb.backup.restore.catalog.RestoreRequest;
import io.massifdb.backup.restore.catalog.RestoreRequest.Skipped;
import io.massifdb.backup.restore.catalog.RestoreSource;
import io.massifdb.backup.restore.catalog.RestoreTargets;
import io.massifdb.backup.restore.catalog.RestoreTasks;
import io.massifdb.backup.restore.catalog.Selection;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.cluster.job.Job;
import io.massifdb.cluster.job.JobDefinition;
import io.massifdb.cluster.job.JobKind;
import io.massifdb.cluster.job.JobProgress;
import io.massifdb.ddl.store.IdCounter;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.pgwire.ResultSink.Column;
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
import java.util.List;
import java.util.Set;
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
  private static final String INTO = "into_db";
  private static final String PASSPHRASE = "encryption_passphrase";
  private static final String DETACHED = "detached";
  private static final int NAME_BYTES_MAX = 63;

  private final SessionContext session;
  private final BackupServices services;
  private final JobStatement.Restore statement;
  private final JobArguments arguments;

  /// @param remarks warnings about what will differ from the backup
  private record Planned(JobDefinition definition, List<String> remarks) {}

  public RestoreCommand(
      SessionContext session,
      BackupServices services,
      JobStatement.Restore statement,
      JobArguments arguments) {
    this.session = session;
    this.services = services;
    this.statement = statement;
    this.arguments = arguments;
  }

  /// @param await waits for a job to succeed, and returns it
  public void run(JobRows rows, UnaryOperator<Job> await) {
    boolean detached = arguments.flag(statement.options(), DETACHED, false);
    Planned planned = plan();
    planned.remarks().forEach(rows::warn);
    Job started = services.jobs().start(planned.definition());
    Job job = detached ? started : await.apply(started);
    JobProgress progress = job.progress();
    rows.row(job.id(), job.status().text(), progress.fraction(), progress.rows(), progress.bytes());
  }

  private Planned plan() {
    Set<Skipped> skipped = skipped();
    String database = database();
    String uri = arguments.text(statement.uri());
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
    CatalogSnapshot target = services.catalog().latest();
    String current = target.database(session.databaseId()).map(Descriptor::name).orElse("");
    RestoreTargets names =
        new RestoreTargets(source, chain.last().scope(), current, session.searchPath().named());
    BackupScope targets = names.resolve(statement.targets());
    RestoreRequest request =
        new RestoreRequest(targets, database, skipped, session.user().current());
    Selection selection = Selection.of(source, request);
    new Coverage(chain).require(selection.owners(), source);
    boolean sameCluster = chain.last().clusterId().equals(services.backups().clusterId());
    IdMap ids =
        IdAssignment.of(
            selection, target, IdCounter.highest(chain.last().systemEntries()), sameCluster);
    List<String> remarks =
        new ArrayList<>(new Publishing(services, selection, ids).check().remarks());
    remarks.addAll(names.remarks(statement.targets()));
    remarks.addAll(EntryRewriter.remarks(selection));
    remarks.addAll(LostForeignKeys.remarks(selection));
    remarks.addAll(RestoredSequences.remarks(selection, chain.last()));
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
    JobDefinition definition =
        new JobDefinition(
            services.catalog().newId(),
            JobKind.RESTORE,
            description(name, destination, moment),
            request.user(),
            RestoreCodec.encode(details.apply(ids.startingAt(first))));
    return new Planned(definition, remarks);
  }

  private Set<Skipped> skipped() {
    List<String> known = new ArrayList<>(List.of(NEW_NAME, INTO, PASSPHRASE, DETACHED));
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
    String renamed = arguments.secret(statement.options(), NEW_NAME);
    String into = arguments.secret(statement.options(), INTO);
    if (renamed != null
        && (targets.kind() != BackupTargets.Kind.DATABASES || targets.names().size() > 1)) {
      throw invalidParameter(NEW_NAME + " is for RESTORE DATABASE with one database");
    }
    if (renamed != null
        && (renamed.isEmpty()
            || renamed.getBytes(StandardCharsets.UTF_8).length > NAME_BYTES_MAX)) {
      throw invalidParameter(NEW_NAME + " must have 1 to " + NAME_BYTES_MAX + " bytes");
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

  private String description(String chain, Destination destination, Timestamp moment) {
    BackupTargets targets = statement.targets();
    String names =
        targets.names().stream()
            .map(name ->
                name.names.stream()
                    .map(part -> part.isEmpty() ? "*" : Quoting.identifier(part))
                    .collect(Collectors.joining(".")))
            .collect(Collectors.joining(", "));
    String what =
        switch (targets.kind()) {
          case CLUSTER -> "";
          case DATABASES -> "DATABASE " + names + " ";
          case TABLES -> "TABLE " + names + " ";
        };
    return "RESTORE %sFROM '%s' IN %s AS OF SYSTEM TIME '%s'"
        .formatted(
            what,
            chain,
            Quoting.literal(destination.location()),
            Instant.ofEpochMilli(moment.millis()));
  }
}
