package io.massifdb.ddl;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.DatabaseLimits;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableProperties;
import io.massifdb.catalog.privilege.Privilege;
import io.massifdb.ddl.grant.DefaultGrants;
import io.massifdb.ddl.grant.Grants;
import io.massifdb.ddl.grant.OwnerGrants;
import io.massifdb.ddl.index.IndexDefinition;
import io.massifdb.ddl.partition.PartitionedTables;
import io.massifdb.ddl.policy.CheckOptions;
import io.massifdb.ddl.role.LoginOptions;
import io.massifdb.ddl.role.Owners;
import io.massifdb.ddl.role.Roles;
import io.massifdb.ddl.sequence.Sequences;
import io.massifdb.ddl.table.ColumnTypes;
import io.massifdb.ddl.table.TableAlterations;
import io.massifdb.ddl.table.TableDefinition;
import io.massifdb.ddl.table.Truncation;
import io.massifdb.ddl.type.CompositeCascades;
import io.massifdb.ddl.type.TypeDefinitions;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.PartitionClauses;
import io.massifdb.sqlfrontend.tree.RoleKeyword;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/** The entry of this package: one method per kind of statement. Pure. */
public final class DdlStatements {
  private static final Set<String> DATABASE_OPTIONS =
      Set.of(
          "owner",
          "template",
          "encoding",
          "strategy",
          "locale",
          "lc_collate",
          "lc_ctype",
          "icu_locale",
          "locale_provider",
          "collation_version",
          "tablespace",
          "allow_connections",
          "connection",
          "is_template",
          "oid");

  private DdlStatements() {}

  public static SchemaChange createTable(Statement.CreateTable statement, DdlContext context) {
    return statement.partitions().equals(PartitionClauses.NONE)
        ? TableDefinition.create(ColumnTypes.resolved(statement, context), context)
        : PartitionedTables.create(statement, context);
  }

  public static SchemaChange defineType(Statement.DefineType statement, DdlContext context) {
    return TypeDefinitions.define(statement.change(), context);
  }

  /** CREATE TABLE AS, once the query's columns are known; the rows are inserted by the session. */
  public static SchemaChange createTableAs(
      Statement.CreateTableAs statement,
      List<String> columns,
      List<SqlType> types,
      DdlContext context) {
    if (statement.materializedView() && TemporaryReads.areIn(statement.querySql(), context)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "materialized views must not use temporary tables or views");
    }
    return TableDefinition.create(statement, named(statement.columns(), columns), types, context);
  }

  public static SchemaChange createIndex(Statement.CreateIndex statement, DdlContext context) {
    return IndexDefinition.create(statement, context);
  }

  public static SchemaChange drop(Statement.Drop statement, DdlContext context) {
    return Drops.drop(statement, context);
  }

  public static SchemaChange alter(Statement.Alter statement, DdlContext context) {
    return TableAlterations.alter(ColumnTypes.resolved(statement, context), context);
  }

  public static SchemaChange createSequence(
      Statement.CreateSequence statement, DdlContext context) {
    return Sequences.create(statement, context);
  }

  public static SchemaChange comment(Statement.Comment statement, DdlContext context) {
    return Comments.comment(statement, context);
  }

  public static SchemaChange alterSequence(Statement.AlterSequence statement, DdlContext context) {
    return Sequences.alter(statement, context);
  }

  /** REFRESH: the rows are written by the session; null when the view is not to be filled. */
  public static SchemaChange refresh(
      Statement.RefreshMaterializedView statement, DdlContext context) {
    TableDescriptor view = materializedView(statement, context);
    context.requireOwner(view);
    // New indexes can be ingested, but the view's readers must then wait.
    if (!statement.concurrently() && Truncation.mayMove(view)) {
      view = Truncation.emptied(view);
    }
    return TableAlterations.store(
        view.withProperties(view.properties().withPopulated(statement.withData())), context);
  }

  /** The view that REFRESH names. */
  public static TableDescriptor materializedView(
      Statement.RefreshMaterializedView statement, DdlContext context) {
    Relation found =
        context
            .findRelation(statement.name())
            .orElseThrow(() -> DdlContext.undefinedTable(statement.name()));
    if (found instanceof TableDescriptor table && table.isMaterializedView()) {
      return table;
    }
    throw new SqlException(
        SqlState.WRONG_OBJECT_TYPE,
        "\"" + last(statement.name()) + "\" is not a materialized view");
  }

  public static SchemaChange createRole(
      Statement.CreateRole statement, DdlContext context, UnaryOperator<String> verifier) {
    return Roles.create(statement, context, verifier);
  }

  public static SchemaChange alterRole(
      Statement.AlterRole statement, DdlContext context, UnaryOperator<String> verifier) {
    return Roles.alter(statement, context, verifier);
  }

  public static SchemaChange grant(
      Statement.Grant statement, DdlContext context, GrantAuthority authority) {
    return Grants.grant(statement, context, authority);
  }

  /** {@code value} is the text of the new value, null for RESET; {@code name} null for all. */
  public static SchemaChange alterSettings(
      Statement.AlterSettings statement,
      @Nullable String name,
      @Nullable String value,
      DdlContext context) {
    return Databases.set(statement, name, value, context);
  }

  public static SchemaChange grantByDefault(
      Statement.GrantByDefault statement, DdlContext context) {
    return DefaultGrants.alter(statement, context);
  }

  /**
   * What a definition leads to, with the default grants of new objects and the grants of new
   * owners.
   */
  public static SchemaChange withDefaultGrants(SchemaChange change, DdlContext context) {
    return change.then(
        SchemaChange.of(
            DefaultGrants.applied(
                context, OwnerGrants.handedOver(context.catalog(), change.catalog()))));
  }

  public static SchemaChange grantRole(Statement.GrantRole statement, DdlContext context) {
    return Roles.grant(statement, context);
  }

  public static SchemaChange owned(Statement.Owned statement, DdlContext context) {
    SchemaChange change = Owners.owned(statement, context);
    List<RoleDescriptor> roles =
        Each.map(statement.roles(), it -> context.role(context.roleName(it)));
    CompositeCascades.requireHarmless(
        change.catalog(), it -> Each.any(roles, it.owner()::is), context);
    return change;
  }

  /** CREATE VIEW, once the query's columns are known. */
  public static SchemaChange createView(
      Statement.CreateView statement,
      List<String> queryColumns,
      List<SqlType> types,
      DdlContext given) {
    if (statement.temporary() || !TemporaryReads.areIn(statement.querySql(), given)) {
      return defineView(
          statement,
          queryColumns,
          types,
          given.forCreating(statement.name(), statement.temporary()));
    }
    return defineView(statement, queryColumns, types, given.forTemporary())
        .with(
            new SchemaChange.Notice(
                "00000", "view \"" + last(statement.name()) + "\" will be a temporary view"));
  }

  private static SchemaChange defineView(
      Statement.CreateView statement,
      List<String> queryColumns,
      List<SqlType> types,
      DdlContext context) {
    SchemaDescriptor schema = context.targetSchema(statement.name());
    String name = last(statement.name());
    List<String> names = named(statement.columns(), queryColumns);
    Optional<Relation> existing =
        context.catalog().relation(context.databaseId(), schema.name(), name);
    long id;
    if (existing.isPresent() && statement.orReplace()) {
      context.requireOwner(existing.get());
      id = replaceable(existing.get(), names, types);
    } else {
      context.requireFree(schema.id(), name);
      id = context.newId().getAsLong();
    }
    Set<String> distinct = new LinkedHashSet<>();
    List<ColumnDescriptor> columns = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      if (!distinct.add(names.get(i))) {
        throw new SqlException(
            SqlState.DUPLICATE_COLUMN, "column \"" + names.get(i) + "\" specified more than once");
      }
      columns.add(ColumnDescriptor.of(i + 1, names.get(i), types.get(i).withoutTableNames(), true));
    }
    TableDescriptor view =
        TableDescriptor.view(
                id,
                context.databaseId(),
                schema.id(),
                name,
                columns,
                statement.querySql(),
                Owner.named(context.user()))
            .withVersion(existing.map(Relation::version).orElse(0L) + 1)
            .withProperties(withOptions(TableProperties.NONE, statement));
    view = Definitions.resolved(view, context);
    if (existing.orElse(null) instanceof TableDescriptor replaced) {
      for (ColumnDescriptor old : replaced.columns()) {
        view = view.withColumn(old.id(), it -> it.withDefault(old.defaultSql()));
      }
      view =
          view.withProperties(withOptions(replaced.properties(), statement))
              .withOwner(replaced.owner());
      // Scripts often say again what is there: no new version of the catalogue, no new plans.
      if (view.withVersion(replaced.version()).equals(replaced)) {
        return SchemaChange.of(context.catalog());
      }
    }
    return CheckOptions.warned(SchemaChange.of(context.catalog().with(view)), view);
  }

  private static TableProperties withOptions(TableProperties view, Statement.CreateView statement) {
    return view.withCheckOption(statement.checkOption())
        .withSecurity(view.security().withOptions(statement.security()));
  }

  private static long replaceable(Relation existing, List<String> names, List<SqlType> types) {
    if (!(existing instanceof TableDescriptor view) || !view.isView()) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE, "\"" + existing.name() + "\" is not a view");
    }
    if (names.size() < view.columns().size()) {
      throw new SqlException(SqlState.INVALID_TABLE_DEFINITION, "cannot drop columns from view");
    }
    for (int i = 0; i < view.columns().size(); i++) {
      ColumnDescriptor column = view.columns().get(i);
      if (!column.name().equals(names.get(i))) {
        throw new SqlException(
            SqlState.INVALID_TABLE_DEFINITION,
            "cannot change name of view column \"%s\" to \"%s\""
                .formatted(column.name(), names.get(i)));
      }
      if (!column.type().equals(types.get(i).withoutTableNames())) {
        throw new SqlException(
            SqlState.INVALID_TABLE_DEFINITION,
            "cannot change data type of view column \"%s\" from %s to %s"
                .formatted(column.name(), column.type().sqlName(), types.get(i).sqlName()));
      }
    }
    return view.id();
  }

  private static List<String> named(List<SqlIdentifier> given, List<String> found) {
    if (given.size() > found.size()) {
      throw new SqlException(SqlState.SYNTAX_ERROR, "too many column names were specified");
    }
    List<String> names = new ArrayList<>();
    for (int i = 0; i < found.size(); i++) {
      names.add(i < given.size() ? last(given.get(i)) : found.get(i));
    }
    return names;
  }

  public static SchemaChange createSchema(Statement.CreateSchema statement, DdlContext context) {
    SqlIdentifier given = statement.name();
    SqlIdentifier role = statement.owner();
    // A trusted user may name itself although it has no role.
    String owner =
        switch (role) {
          case null -> context.user();
          case RoleKeyword _ -> context.roleName(role);
          default -> last(role);
        };
    String name = given == null ? owner : last(given);
    context.requireOnDatabase("create");
    context.requireMember(owner);
    if (name.startsWith("pg_")) {
      throw new SqlException(
          SqlState.RESERVED_NAME,
          "unacceptable schema name \"" + name + "\"",
          "The prefix \"pg_\" is reserved for system schemas.",
          null);
    }
    if (SystemSchemas.isSystem(name)
        || context.catalog().schema(context.databaseId(), name).isPresent()) {
      String text = "schema \"" + name + "\" already exists";
      if (statement.ifNotExists()) {
        return SchemaChange.nothing(context.catalog(), "42P06", text + ", skipping");
      }
      throw new SqlException(SqlState.DUPLICATE_SCHEMA, text);
    }
    return SchemaChange.of(
        context
            .catalog()
            .with(
                new SchemaDescriptor(
                    context.newId().getAsLong(),
                    context.databaseId(),
                    name,
                    Owner.named(owner),
                    1)));
  }

  public static SchemaChange createDatabase(
      Statement.CreateDatabase statement, DdlContext context) {
    String name = last(statement.name());
    if (context.catalog().database(name).isPresent()) {
      throw new SqlException(
          SqlState.DUPLICATE_DATABASE, "database \"" + name + "\" already exists");
    }
    String owner = databaseOwner(statement.options(), context);
    long id = context.newId().getAsLong();
    return SchemaChange.of(
        context
            .catalog()
            .with(
                new DatabaseDescriptor(id, name, Owner.named(owner), 0)
                    .withLimits(LoginOptions.limits(statement.options(), DatabaseLimits.NONE)))
            .with(
                new SchemaDescriptor(
                    context.newId().getAsLong(),
                    id,
                    "public",
                    Owner.named(RoleDescriptor.DATABASE_OWNER),
                    Privilege.OF_PUBLIC_SCHEMA,
                    1)));
  }

  /** Who OWNER names. The other options say what holds for every database here. */
  private static String databaseOwner(Map<String, String> options, DdlContext context) {
    for (String option : options.keySet()) {
      if (!DATABASE_OPTIONS.contains(option)) {
        throw new SqlException(SqlState.SYNTAX_ERROR, "option \"" + option + "\" not recognized");
      }
    }
    String named = options.getOrDefault("owner", "default");
    String owner = named.equals("default") ? context.user() : named;
    context.requireMember(owner);
    return owner;
  }
}
