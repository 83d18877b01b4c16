package io.massifdb.backup.restore;

import static java.util.Objects.requireNonNull;

import io.massifdb.backup.manifest.BackupScope;
import io.massifdb.backup.restore.catalog.PastCatalog;
import io.massifdb.backup.restore.catalog.RestoreRequest;
import io.massifdb.backup.restore.catalog.Selection;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.ObjectComments;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.PredefinedRole;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.cluster.job.JobKind;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.database.Databases;
import io.massifdb.ddl.store.LargeObjectEntry;
import io.massifdb.ddl.store.LargeObjectKeys;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.text.Quoting;
import io.massifdb.kvapi.Change;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.sqlengine.state.authorization.Authorizer;
import io.massifdb.sqlengine.statement.job.JobArguments;
import io.massifdb.sqlengine.statement.job.JobRows;
import io.massifdb.sqlfrontend.tree.Ddl;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Runs CREATE DATABASE with a TEMPLATE, as a restore of that database from the history.
public final class CloneCommand {
  private final AttendedJob job;
  private final Ddl.CreateDatabase statement;
  private final JobArguments arguments;

  public CloneCommand(AttendedJob job, Ddl.CreateDatabase statement, JobArguments arguments) {
    this.job = job;
    this.statement = statement;
    this.arguments = arguments;
  }

  public void run(JobRows rows) {
    HistorySource source = new HistorySource(job.runner(), statement.asOf(), arguments);
    String template = Objects.requireNonNullElse(statement.template(), "template1");
    long id =
        source
            .then()
            .database(template)
            .orElseThrow(() ->
                new SqlException(
                    SqlState.INVALID_CATALOG_NAME,
                    "template database \"%s\" %s"
                        .formatted(
                            template,
                            source.isPresent() ? "does not exist" : "did not exist at that time")))
            .id();
    PastCatalog past = source.catalogOf(Set.of(id), /* keepsTypes= */ false);
    DatabaseDescriptor original = past.catalog().database(id).orElseThrow();
    DdlContext context = job.transaction().context().with(source.today());
    requireRights(context.rights().in(id), original, past, source);
    String name = DdlContext.last(statement.name());
    DatabaseDescriptor declared =
        Databases.create(statement, original.locale(), context)
            .catalog()
            .database(name)
            .orElseThrow();
    if (!declared.locale().isAlike(original.locale())) {
      throw SqlException.invalidParameter(
              "new collation is incompatible with the collation of the template database")
          .withHint("Use the same collation as in the template database, or use template0.");
    }
    Relation rule = source.isPresent() ? null : past.formerAccessRule().orElse(null);
    if (rule != null) {
      declared = declared.withPrivileges(List.of());
    }
    Selection selection =
        Selection.of(
            past.catalog().with(contentsOf(original, declared)),
            new RestoreRequest(
                new BackupScope(BackupScope.Kind.DATABASES, List.of(id)),
                name,
                Set.of(),
                context.user(),
                null,
                Map.of(),
                /* fromHistory= */ true));
    String description =
        "CREATE DATABASE %s TEMPLATE %s %s"
            .formatted(Quoting.identifier(name), Quoting.identifier(template), source.clause());
    var _ = source.restoreDatabases(job, JobKind.CLONE, description, past, selection, rows::warn);
    if (rule != null) {
      rows.warn(
          "only its owner may connect to database \"%s\": %s grants access by the state of that time"
              .formatted(name, Selection.describe(rule, past.catalog())));
    }
  }

  /// As in PostgreSQL, a clone takes what is in the template, but not what is said about it.
  private static DatabaseDescriptor contentsOf(
      DatabaseDescriptor original, DatabaseDescriptor declared) {
    return original
        .withOwner(declared.owner())
        .withPrivileges(declared.privileges())
        .withSettings(declared.settings())
        .withLimits(declared.limits())
        .withComments(original.comments().with(ObjectComments.Target.WHOLE, null));
  }

  /// IS_TEMPLATE offers the present contents only. What was removed before that stays with the
  /// owners.
  private static void requireRights(
      Rights user, DatabaseDescriptor template, PastCatalog past, HistorySource source) {
    if (user.isUnrestricted()) {
      return;
    }
    if (!user.owns(template.owner()) && !(source.isPresent() && template.limits().template())) {
      throw Authorizer.refusal("permission denied to copy database \"" + template.name() + "\"");
    }
    if (source.isPresent()) {
      return;
    }
    CatalogSnapshot catalog = past.catalog();
    for (Relation relation : catalog.relations()) {
      if (catalog.schema(relation.schemaId()).orElseThrow().isTemporary()
          || user.owns(relation.owner())) {
        continue;
      }
      if (!past.isGuardedByPrivileges(relation)) {
        throw pastDenied(template, Selection.describe(relation, catalog));
      }
      if (relation instanceof TableDescriptor && !user.has(PredefinedRole.READ_HISTORY)) {
        throw pastDenied(template, Selection.describe(relation, catalog))
            .withHint("Members of pg_read_history may copy the past of other roles' tables.");
      }
    }
    for (Change change :
        source.laterVersions(KeySpans.of(LargeObjectKeys.entries(template.id())))) {
      if (!user.owns(
          Owner.named(LargeObjectEntry.decode(requireNonNull(change.value())).owner(catalog)))) {
        throw pastDenied(template, "a large object that has changed since");
      }
    }
  }

  private static SqlException pastDenied(DatabaseDescriptor template, String object) {
    return Authorizer.refusal(
            "permission denied to copy the past of database \"" + template.name() + "\"")
        .withDetail(
            "Another role owns " + object + ", and today's privileges would not protect its copy.");
  }
}
