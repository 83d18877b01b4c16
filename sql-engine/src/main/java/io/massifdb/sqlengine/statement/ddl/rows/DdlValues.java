package io.massifdb.sqlengine.statement.ddl.rows;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.SequencePosition;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.cluster.version.ClusterVersion;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.Names;
import io.massifdb.expression.datatype.CanonicalText;
import io.massifdb.expression.nearest.VectorClasses;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.sqlengine.execution.InternalExecutor;
import io.massifdb.sqlengine.state.authorization.RunAs;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;
import io.massifdb.sqlengine.state.settings.SettingDefinition;
import io.massifdb.sqlengine.transaction.CatalogView;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlengine.transaction.sequence.SessionSequences;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.deparse.Deparser;
import io.massifdb.systemcatalog.SystemTables;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Evaluates and types expressions for DDL, under a session's catalog and search path.
public record DdlValues(
    SessionContext session,
    CatalogView catalogView,
    StatementPlanner planner,
    InternalExecutor ownStatements,
    ClusterVersion version,
    SessionSequences sequences)
    implements DdlContext.ValueReader {
  @Override
  public SequencePosition pin(SequenceDescriptor sequence) {
    return sequences.pin(sequence);
  }

  @Override
  public @Nullable String text(String sql, SqlType type) {

    RunAs role = checker(type);
    DomainType domain = type.domain();
    if (role.equals(RunAs.CALLER) || domain == null || sql.equals(domain.defaultSql())) {
      return text(role, sql, type);
    }
    // The expression runs as the caller; only the domain's checks run as the domain's owner.
    String plain = text(sql, domain.base());
    return text(role, plain == null ? "NULL" : Quoting.literal(plain), type);
  }

  private @Nullable String text(RunAs role, String sql, SqlType type) {
    Object value =
        ownStatements.value(
            role,
            "SELECT CAST(("
                + sql
                + ") AS "
                + CatalogTypes.reference(type, catalogView.catalog())
                + ")",
            catalogView.catalog());
    return value == null ? null : CanonicalText.withOids(value, type);
  }

  /// The checks of a type run as its owner, unless that would add to the caller's rights.
  private RunAs checker(SqlType type) {
    if (type.isArray() && type.domain() == null) {
      return checker(type.declaredElement());
    }
    CatalogSnapshot catalog = catalogView.catalog();
    Rights caller = session.user().rights();
    Relation defined =
        StoredCode.mayHaveChecks(type) ? catalog.relation(type.catalogOid()).orElse(null) : null;
    return defined != null
            && !defined.owner().name(caller.catalog()).equals(caller.user())
            && caller.owns(defined.owner())
        ? RunAs.ownerOf(defined, catalog)
        : RunAs.CALLER;
  }

  @Override
  public SqlType type(String sql, TableDescriptor table, SchemaDescriptor schema) {
    CatalogSnapshot present = catalogView.catalog();
    CatalogSnapshot catalog =
        (present.schema(schema.id()).isPresent() ? present : present.with(schema)).with(table);
    String query = "SELECT (" + sql + ") FROM " + Names.ownRows(table, catalog);
    SqlType type = storable(ownStatements.types(query, catalog)).getFirst();
    return VectorClasses.hasDimensions(type) ? type : type.withoutModifiers();
  }

  @Override
  public Expression condition(String sql, SqlType type) {
    return planner.condition(
        sql, type, catalogView.catalog(), session.databaseId(), session.searchPath().all());
  }

  @Override
  public Deparser deparser(CatalogSnapshot catalog) {
    return new Deparser(
        BindContext.of(
                catalog,
                session.databaseId(),
                session.searchPath().in(catalog),
                SystemTables.standard())
            .withAuthor(session.user().rights()),
        ownStatements.evaluation());
  }

  @Override
  public boolean isActive(FormatFeature feature) {
    return version.confirmActive(feature);
  }

  @Override
  public String defaultTenantGroup() {
    return session.settings().get(SettingDefinition.DEFAULT_TENANT_GROUP);
  }

  @Override
  public List<String> selfGrant() {
    return SettingDefinition.words(session.settings().get(SettingDefinition.SELF_GRANT));
  }

  /// A column of unknown type is stored as text.
  public static List<SqlType> storable(List<SqlType> types) {
    return types.stream().map(type -> type.equals(SqlType.UNKNOWN) ? SqlType.TEXT : type).toList();
  }
}
