package io.massifdb.sqlfrontend.tree;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.RowSecurity;
import io.massifdb.catalog.descriptor.TableProperties;
import io.massifdb.catalog.descriptor.TableReplication;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// A statement that changes the catalog.
public sealed interface Ddl extends Statement {

  @Override
  default String tag() {
    return switch (this) {
      case CreateTable _ -> "CREATE TABLE";
      case CreateTableAs create ->
          create.materializedView() ? "CREATE MATERIALIZED VIEW" : "CREATE TABLE AS";
      case RefreshMaterializedView _ -> "REFRESH MATERIALIZED VIEW";
      case CreateIndex _ -> "CREATE INDEX";
      case CreateView _ -> "CREATE VIEW";
      case DefineRoutine define -> define.change().tag();
      case DefineType define -> define.change().tag();
      case DefinePolicy define -> define.change().tag();
      case DefineStatistics define -> define.change().tag();
      case DefineExtension define -> define.change().tag();
      case DefinePublication define -> define.change().tag();
      case DefineTrigger define -> define.change().tag();
      case DefineEventTrigger define -> define.change().tag();
      case CreateSchema _ -> "CREATE SCHEMA";
      case CreateDatabase _ -> "CREATE DATABASE";
      case CreateSequence _ -> "CREATE SEQUENCE";
      case AlterSequence _ -> "ALTER SEQUENCE";
      case CreateRole _ -> "CREATE ROLE";
      case AlterRole _ -> "ALTER ROLE";
      case Drop drop -> "DROP " + drop.kind().name().replace('_', ' ');
      case Alter alter -> "ALTER " + alter.kind().name().replace('_', ' ');
      case Truncate _ -> "TRUNCATE TABLE";
      case Reindex _ -> "REINDEX";
      case ConfigureZone _ -> "CONFIGURE ZONE";
      case SetPostgresVersion set -> (set.value() == null ? "RESET" : "SET") + " CLUSTER SETTING";
      case InvalidateConstraints _ -> "UPDATE";
      case Comment _ -> "COMMENT";
      case Grant grant -> grant.revoke() ? "REVOKE" : "GRANT";
      case GrantRole grant ->
          grant.altersGroup() ? "ALTER ROLE" : grant.revoke() ? "REVOKE ROLE" : "GRANT ROLE";
      case AlterSettings alter -> "ALTER " + alter.kind();
      case GrantByDefault _ -> "ALTER DEFAULT PRIVILEGES";
      case Owned owned -> owned.newOwner() == null ? "DROP OWNED" : "REASSIGN OWNED";
    };
  }

  record Truncate(List<SqlIdentifier> tables, boolean restartIdentity, boolean cascade)
      implements Ddl {}

  /// UNLOGGED and WITH (...) of a new table or materialized view.
  ///
  /// @param parameters by lower-case name
  record TableOptions(boolean unlogged, Map<String, String> parameters) {
    public static final TableOptions NONE = new TableOptions(false, Map.of());
  }

  /// CREATE TABLE.
  record CreateTable(
      SqlIdentifier name,
      boolean ifNotExists,
      boolean temporary,
      TableProperties.OnCommit onCommit,
      List<ColumnDefinition> columns,
      List<TableConstraint> constraints,
      List<TableLike> likes,
      TableOptions options,
      PartitionClauses partitions)
      implements Ddl {
    public CreateTable(
        SqlIdentifier name,
        boolean ifNotExists,
        boolean temporary,
        TableProperties.OnCommit onCommit,
        List<ColumnDefinition> columns,
        List<TableConstraint> constraints,
        List<TableLike> likes,
        TableOptions options) {
      this(
          name,
          ifNotExists,
          temporary,
          onCommit,
          columns,
          constraints,
          likes,
          options,
          PartitionClauses.NONE);
    }
  }

  /// LIKE among the columns of CREATE TABLE.
  ///
  /// @param position how many of the statement's own columns stand before it
  /// @param ofParent whether it stands for PARTITION OF, which takes ownership instead of SELECT
  record TableLike(SqlIdentifier source, int position, Set<Including> including, boolean ofParent) {
    /// The properties that LIKE copies besides names, types and NOT NULL.
    public enum Including {
      COMMENTS,
      COMPRESSION,
      CONSTRAINTS,
      DEFAULTS,
      GENERATED,
      IDENTITY,
      INDEXES,
      STATISTICS,
      STORAGE
    }
  }

  /// CREATE TABLE ... AS and CREATE MATERIALIZED VIEW.
  record CreateTableAs(
      SqlIdentifier name,
      boolean ifNotExists,
      boolean temporary,
      boolean materializedView,
      TableProperties.OnCommit onCommit,
      List<SqlIdentifier> columns,
      Query query,
      String querySql,
      boolean withData,
      TableOptions options)
      implements Ddl, QueryHolder {}

  /// A column of CREATE TABLE or ADD COLUMN. What it says of keys and checks is found in the table
  /// constraints, with this one column.
  ///
  /// @param serial whether the type was serial, smallserial or bigserial, or GENERATED AS IDENTITY
  /// @param filling who decides on the value of a new row
  /// @param sequence options of the sequence of an identity column
  /// @param nullable false for NOT NULL (and serial), null if nothing was said
  /// @param defaultValue the default; of a generated column its expression
  record ColumnDefinition(
      SqlIdentifier name,
      SqlType type,
      boolean serial,
      ColumnDescriptor.Filling filling,
      @Nullable SequenceOptions sequence,
      @Nullable Boolean nullable,
      @Nullable Expression defaultValue,
      List<TableConstraint> constraints,
      List<Declaration.ColumnOption> storage) {}

  /// A constraint of a table; the name is null if the system chooses it.
  sealed interface TableConstraint {
    @Nullable SqlIdentifier name();

    record PrimaryKey(
        @Nullable SqlIdentifier name,
        List<SqlIdentifier> columns,
        List<SqlIdentifier> include,
        Map<String, String> options,
        ForeignKey.Timing timing)
        implements TableConstraint {}

    record Unique(
        @Nullable SqlIdentifier name,
        List<SqlIdentifier> columns,
        List<SqlIdentifier> include,
        Map<String, String> options,
        boolean nullsNotDistinct,
        ForeignKey.Timing timing)
        implements TableConstraint {}

    /// A PRIMARY KEY or UNIQUE whose last column is marked WITHOUT OVERLAPS.
    record TemporalKey(
        @Nullable SqlIdentifier name,
        boolean primary,
        List<SqlIdentifier> columns,
        List<SqlIdentifier> include,
        Map<String, String> options,
        ForeignKey.Timing timing)
        implements TableConstraint {}

    /// @param standalone false within a column's definition
    record NotNull(
        @Nullable SqlIdentifier name, SqlIdentifier column, boolean noInherit, boolean standalone)
        implements TableConstraint {}

    record Check(
        @Nullable SqlIdentifier name, Expression condition, boolean enforced, boolean noInherit)
        implements TableConstraint {}

    /// @param referencedColumns empty for the primary key of the referenced table
    /// @param period whether the last column, and the last referenced one, is marked PERIOD
    record Reference(
        @Nullable SqlIdentifier name,
        List<SqlIdentifier> columns,
        SqlIdentifier table,
        List<SqlIdentifier> referencedColumns,
        ForeignKey.Action onDelete,
        ForeignKey.Action onUpdate,
        boolean matchFull,
        ForeignKey.Timing timing,
        List<SqlIdentifier> setOnDelete,
        boolean enforced,
        boolean period)
        implements TableConstraint {}

    /// EXCLUDE, with an operator for each element.
    record Exclusion(
        @Nullable SqlIdentifier name,
        String method,
        List<IndexElement> elements,
        List<String> operators,
        List<SqlIdentifier> include,
        Map<String, String> options,
        @Nullable Expression where,
        ForeignKey.Timing timing)
        implements TableConstraint {}

    /// UNIQUE or PRIMARY KEY USING INDEX.
    record UsingIndex(
        @Nullable SqlIdentifier name,
        SqlIdentifier index,
        boolean primaryKey,
        ForeignKey.Timing timing)
        implements TableConstraint {}
  }

  /// CREATE INDEX. An element's column is null for an index on an expression.
  record CreateIndex(
      @Nullable SqlIdentifier name,
      SqlIdentifier table,
      boolean unique,
      boolean concurrently,
      boolean ifNotExists,
      String method,
      List<IndexElement> elements,
      List<SqlIdentifier> include,
      boolean nullsNotDistinct,
      Map<String, String> options,
      @Nullable Expression where)
      implements Ddl {}

  /// @param options those of WITH and CHECK OPTION as they were written
  record CreateView(
      SqlIdentifier name,
      boolean temporary,
      boolean orReplace,
      List<SqlIdentifier> columns,
      Query query,
      String querySql,
      TableProperties.CheckOption checkOption,
      Set<RowSecurity.Option> security,
      Map<String, String> options)
      implements Ddl {}

  record DefineType(TypeChange change) implements Ddl {}

  record DefineTrigger(TriggerChange change) implements Ddl {}

  record DefineEventTrigger(EventTriggerChange change) implements Ddl {}

  record DefinePolicy(PolicyStatement change) implements Ddl {}

  record DefineStatistics(StatisticsChange change) implements Ddl {}

  record DefineRoutine(RoutineChange change) implements Ddl {}

  record DefinePublication(PublicationChange change) implements Ddl {}

  /// CREATE, ALTER and DROP of extensions and of text search configurations.
  record DefineExtension(ExtensionChange change) implements Ddl {}

  record RefreshMaterializedView(SqlIdentifier name, boolean concurrently, boolean withData)
      implements Ddl {}

  /// @param elements in the order in which they run
  record CreateSchema(
      @Nullable SqlIdentifier name,
      boolean ifNotExists,
      @Nullable SqlIdentifier owner,
      List<SchemaElement> elements)
      implements Ddl {}

  /// A statement within CREATE SCHEMA.
  record SchemaElement(SchemaElement.Kind kind, Ddl statement, String sql) {
    /// Elements run in this order, so that one may refer to a later one of an earlier kind.
    public enum Kind {
      SEQUENCE,
      TABLE,
      VIEW,
      INDEX,
      TRIGGER,
      GRANT
    }
  }

  /// @param asOf the time at which the template is read; null for the present
  record CreateDatabase(
      SqlIdentifier name, Map<String, String> options, @Nullable TextArgument asOf) implements Ddl {
    /// The database that TEMPLATE names; null for the default.
    public @Nullable String template() {
      String template = options.getOrDefault("template", "default");
      return template.equals("default") ? null : template;
    }
  }

  record CreateSequence(
      SqlIdentifier name,
      boolean temporary,
      boolean unlogged,
      boolean ifNotExists,
      SequenceOptions options)
      implements Ddl {}

  record AlterSequence(SqlIdentifier name, boolean ifExists, SequenceOptions options)
      implements Ddl {}

  /// Options of a sequence; null where nothing was said.
  ///
  /// @param ownedBy `table.column`, or `none`
  /// @param restart RESTART; `restartWith` may be null then
  /// @param noMinimum NO MINVALUE; `noMaximum` likewise
  /// @param name SEQUENCE NAME of an identity column
  record SequenceOptions(
      @Nullable SqlType type,
      @Nullable Long start,
      @Nullable Long increment,
      @Nullable Long minimum,
      @Nullable Long maximum,
      @Nullable Long cache,
      @Nullable Boolean cycle,
      @Nullable SqlIdentifier ownedBy,
      boolean restart,
      @Nullable Long restartWith,
      boolean noMinimum,
      boolean noMaximum,
      @Nullable SqlIdentifier name) {
    public static final SequenceOptions NONE = ofType(null);

    /// `AS type` alone.
    public static SequenceOptions ofType(@Nullable SqlType type) {
      return new SequenceOptions(
          type, null, null, null, null, null, null, null, false, null, false, false, null);
    }

    /// `RESTART [WITH value]` alone.
    public static SequenceOptions restartingAt(@Nullable Long value) {
      return new SequenceOptions(
          null, null, null, null, null, null, null, null, true, value, false, false, null);
    }
  }

  /// CREATE ROLE, USER or GROUP.
  record CreateRole(SqlIdentifier name, RoleOptions options) implements Ddl {}

  record AlterRole(SqlIdentifier name, RoleOptions options) implements Ddl {}

  /// Options of a role; null where nothing was said.
  ///
  /// @param passwordGiven whether PASSWORD was there; `password` null then means PASSWORD NULL
  /// @param members ROLE or USER: who becomes a member
  /// @param administrators ADMIN: who becomes a member with the admin option
  record RoleOptions(
      @Nullable Boolean login,
      @Nullable Boolean superuser,
      @Nullable Boolean createDatabase,
      @Nullable Boolean createRole,
      @Nullable Boolean inherit,
      @Nullable Boolean replication,
      @Nullable Boolean bypassRowSecurity,
      @Nullable Integer connectionLimit,
      @Nullable String validUntil,
      boolean passwordGiven,
      @Nullable String password,
      List<SqlIdentifier> memberOf,
      List<SqlIdentifier> members,
      List<SqlIdentifier> administrators) {}

  /// DROP of anything.
  ///
  /// @param cascade with what depends on it; of a database: with the sessions that use it (FORCE)
  record Drop(
      ObjectKind kind,
      List<SqlIdentifier> names,
      boolean ifExists,
      boolean cascade,
      boolean concurrently)
      implements Ddl {}

  enum ObjectKind {
    TABLE,
    VIEW,
    MATERIALIZED_VIEW,
    INDEX,
    SEQUENCE,
    SCHEMA,
    DATABASE,
    ROLE
  }

  /// ALTER TABLE, and ALTER INDEX, VIEW, SCHEMA, DATABASE as far as they rename or change the
  /// owner.
  record Alter(ObjectKind kind, SqlIdentifier name, boolean ifExists, List<AlterAction> actions)
      implements Ddl {
    /// Whether it splits or unsplits ranges, which takes effect at once and outside the catalog.
    public boolean splits() {
      return actions.stream()
          .anyMatch(it -> it instanceof AlterAction.SplitAt || it instanceof AlterAction.Unsplit);
    }
  }

  /// One action of ALTER.
  sealed interface AlterAction {
    record AddColumn(ColumnDefinition column, boolean ifNotExists) implements AlterAction {}

    record DropColumn(SqlIdentifier column, boolean ifExists, boolean cascade)
        implements AlterAction {}

    record AddConstraint(TableConstraint constraint, boolean notValid) implements AlterAction {}

    record ValidateConstraint(SqlIdentifier constraint) implements AlterAction {}

    /// ALTER CONSTRAINT. What is null stays as it is.
    ///
    /// @param timing of a foreign key, as is `enforced`
    /// @param inherit of a NOT NULL constraint
    record AlterConstraint(
        SqlIdentifier constraint,
        ForeignKey.@Nullable Timing timing,
        @Nullable Boolean enforced,
        @Nullable Boolean inherit)
        implements AlterAction {}

    record DropConstraint(SqlIdentifier constraint, boolean ifExists, boolean cascade)
        implements AlterAction {}

    record RenameColumn(SqlIdentifier column, SqlIdentifier newName) implements AlterAction {}

    record RenameConstraint(SqlIdentifier constraint, SqlIdentifier newName)
        implements AlterAction {}

    record RenameTo(SqlIdentifier newName) implements AlterAction {}

    record SetSchema(SqlIdentifier schema) implements AlterAction {}

    /// @param value null for DROP DEFAULT
    record SetDefault(SqlIdentifier column, @Nullable Expression value) implements AlterAction {}

    record SetNotNull(SqlIdentifier column, boolean notNull) implements AlterAction {}

    record SetType(SqlIdentifier column, SqlType type, @Nullable Expression using)
        implements AlterAction {}

    record SetExpression(SqlIdentifier column, Expression value) implements AlterAction {}

    record DropExpression(SqlIdentifier column, boolean ifExists) implements AlterAction {}

    record AddIdentity(
        SqlIdentifier column, ColumnDescriptor.Filling filling, SequenceOptions sequence)
        implements AlterAction {}

    /// SET GENERATED, SET sequence options, RESTART.
    ///
    /// @param filling null to leave it as it is
    record SetIdentity(
        SqlIdentifier column,
        ColumnDescriptor.@Nullable Filling filling,
        @Nullable SequenceOptions sequence)
        implements AlterAction {}

    record DropIdentity(SqlIdentifier column, boolean ifExists) implements AlterAction {}

    record SetOwner(SqlIdentifier owner) implements AlterAction {}

    /// @param bound null for an index
    record AttachPartition(SqlIdentifier name, PartitionClauses.@Nullable Bound bound)
        implements AlterAction {}

    record DetachPartition(SqlIdentifier name, boolean concurrently, boolean finalizes)
        implements AlterAction {}

    /// INHERIT, or NO INHERIT unless `inherits`.
    record SetParent(SqlIdentifier parent, boolean inherits) implements AlterAction {}

    /// ENABLE or DISABLE TRIGGER.
    ///
    /// @param name null for USER and ALL
    /// @param foreignKeys ALL, which includes them
    record SetTriggerMode(Trigger.Mode mode, @Nullable String name, boolean foreignKeys)
        implements AlterAction {}

    /// ENABLE, DISABLE, FORCE or NO FORCE ROW LEVEL SECURITY.
    record SetRowSecurity(RowSecurity.Option option, boolean on) implements AlterAction {}

    /// @param checkOption null if it stays
    record SetViewOptions(
        Map<RowSecurity.Option, Boolean> switches,
        TableProperties.@Nullable CheckOption checkOption,
        Declaration.Parameters written)
        implements AlterAction {}

    /// @param index empty unless the identity is an index
    record SetReplicaIdentity(TableReplication.Identity identity, String index)
        implements AlterAction {}

    /// ALLOW_CONNECTIONS and CONNECTION LIMIT of a database, named as in [CreateDatabase].
    record SetLimits(Map<String, String> options) implements AlterAction {}

    /// SPLIT AT VALUES (a, b), (c, d): split points of the primary key, or of the index.
    record SplitAt(List<List<Expr>> points) implements AlterAction {}

    /// UNSPLIT AT VALUES (a, b), (c, d) or UNSPLIT ALL: allows ranges to merge across these split
    /// points.
    ///
    /// @param points empty for all of the table's
    record Unsplit(List<List<Expr>> points) implements AlterAction {}

    /// ALTER PRIMARY KEY USING COLUMNS, as in CockroachDB.
    record AlterPrimaryKey(List<SqlIdentifier> columns) implements AlterAction {}

    record Declare(Declaration declaration) implements AlterAction {}

    /// An option that has no meaning here and is not shown, such as SET TABLESPACE.
    record Ignored(String text) implements AlterAction {}
  }

  /// COMMENT ON. The text is null for IS NULL.
  ///
  /// @param types the source and the target of a cast; otherwise empty
  record Comment(String objectKind, SqlIdentifier name, List<SqlType> types, @Nullable String text)
      implements Ddl {}

  /// SET CLUSTER SETTING of `sql.postgresql_version`, which the catalog stores.
  ///
  /// @param value null for RESET and DEFAULT
  record SetPostgresVersion(@Nullable String value) implements Ddl {}

  /// `UPDATE pg_constraint SET convalidated = false`, the only write of a system catalog that is
  /// allowed. Rails sends it to make VALIDATE CONSTRAINT read the rows again.
  ///
  /// @param querySql gives the oids of the rows that the statement selects, as one array
  /// @param oids the result of that query; empty until it has run
  record InvalidateConstraints(SqlIdentifier table, String querySql, List<Long> oids)
      implements Ddl, QueryHolder {}

  /// ALTER ... CONFIGURE ZONE.
  ///
  /// @param values none for DISCARD
  record ConfigureZone(
      ZoneOwner target, SqlIdentifier name, boolean ifExists, List<ZoneValue> values)
      implements Ddl {
    public enum ZoneOwner {
      RANGE,
      DATABASE,
      TABLE
    }
  }

  /// @param text null for DEFAULT, which inherits again, and for COPY FROM PARENT
  record ZoneValue(String field, @Nullable String text, boolean fromParent) {}

  /// GRANT or REVOKE of privileges on objects.
  ///
  /// @param optionOnly REVOKE GRANT OPTION FOR
  /// @param objectKind `table`, `schema`, `database`, `sequence` ...; `all tables` and the like for
  ///   those of the schemas that `objects` are then
  /// @param withOption WITH GRANT OPTION
  record Grant(
      boolean revoke,
      boolean optionOnly,
      List<GrantedPrivilege> privileges,
      String objectKind,
      List<SqlIdentifier> objects,
      List<SqlIdentifier> grantees,
      boolean withOption,
      @Nullable SqlIdentifier grantor,
      boolean cascade)
      implements Ddl {}

  /// @param name in lower case; `all` for ALL
  /// @param columns empty for the whole object
  record GrantedPrivilege(String name, List<SqlIdentifier> columns) {}

  /// ALTER DEFAULT PRIVILEGES.
  ///
  /// @param roles the creators of the objects; empty for the current user
  /// @param schemas empty for all schemas
  /// @param grant has its object kind in the singular and names no objects
  record GrantByDefault(List<SqlIdentifier> roles, List<SqlIdentifier> schemas, Grant grant)
      implements Ddl {}

  /// ALTER DATABASE and ALTER ROLE with SET or RESET, which change the defaults of sessions.
  ///
  /// @param kind DATABASE or ROLE
  /// @param role null for every role (of the database)
  /// @param database null for every database (of the role)
  /// @param name null for RESET ALL
  /// @param values null for RESET
  record AlterSettings(
      ObjectKind kind,
      @Nullable SqlIdentifier role,
      @Nullable SqlIdentifier database,
      @Nullable String name,
      @Nullable List<String> values)
      implements Ddl {}

  /// GRANT or REVOKE of membership in roles.
  ///
  /// @param options for REVOKE, none if it removes the whole membership
  /// @param grantor the role of GRANTED BY, or null
  /// @param altersGroup whether it is written as ALTER GROUP, which the command tag tells
  record GrantRole(
      boolean revoke,
      List<SqlIdentifier> roles,
      List<SqlIdentifier> grantees,
      MembershipOptions options,
      @Nullable SqlIdentifier grantor,
      boolean cascade,
      boolean altersGroup)
      implements Ddl {}

  /// DROP OWNED BY, or REASSIGN OWNED BY ... TO.
  ///
  /// @param newOwner null for DROP OWNED
  record Owned(List<SqlIdentifier> roles, @Nullable SqlIdentifier newOwner, boolean cascade)
      implements Ddl {}

  /// @param name null for the session's database
  record Reindex(Scope scope, @Nullable SqlIdentifier name, boolean concurrently, boolean verbose)
      implements Ddl {
    public enum Scope {
      INDEX,
      TABLE,
      SCHEMA,
      DATABASE,
      SYSTEM
    }
  }
}
