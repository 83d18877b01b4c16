package io.massifdb.sqlfrontend.tree;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.RowSecurity;
import io.massifdb.catalog.descriptor.TableProperties;
import io.massifdb.catalog.descriptor.TableReplication;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.expression.type.SqlType;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// A parsed statement: one record per kind, so that planner and server switch over all of them. The
/// names of objects are Calcite identifiers, which bear their position. Nothing changes a statement
/// once it is parsed, so it can be bound any number of times.
public sealed interface Statement {

  /// An expression together with its text, which the catalog keeps.
  record Expression(String sql, Expr node) {}

  // ---- queries and changes of rows

  /// SELECT, VALUES, TABLE, set operations, with all their clauses.
  record Query(QueryExpr node) implements Statement {}

  /// INSERT, UPDATE, DELETE.
  sealed interface Change extends Statement permits Insert, Update, Delete {
    SqlIdentifier table();

    @Nullable SqlIdentifier alias();

    /// Empty without RETURNING.
    List<Target> returning();

    @Nullable With with();
  }

  /// INSERT.
  ///
  /// @param columns empty when the statement names none
  /// @param source the query or VALUES (which may contain DEFAULT); null for DEFAULT VALUES
  /// @param overriding `system` or `user` of OVERRIDING ... VALUE, else empty
  /// @param returning the select items; empty for none
  /// @param with the list of a WITH before INSERT
  record Insert(
      SqlIdentifier table,
      @Nullable SqlIdentifier alias,
      List<SqlIdentifier> columns,
      @Nullable QueryExpr source,
      String overriding,
      @Nullable OnConflict onConflict,
      List<Target> returning,
      @Nullable With with)
      implements Change {}

  /// ON CONFLICT.
  ///
  /// @param target the columns and expressions of the conflict target; empty when none is given
  /// @param predicate of a partial index
  /// @param constraint the constraint of ON CONFLICT ON CONSTRAINT
  /// @param update null for DO NOTHING
  record OnConflict(
      List<IndexElement> target,
      @Nullable Expression predicate,
      @Nullable SqlIdentifier constraint,
      @Nullable List<Assignment> update,
      @Nullable Expr where) {}

  /// `column = value`, or `(a, b) = row or query`.
  ///
  /// @param listed whether the columns stand in parentheses
  record Assignment(List<SqlIdentifier> columns, boolean listed, Expr value) {}

  record Update(
      SqlIdentifier table,
      @Nullable SqlIdentifier alias,
      List<Assignment> assignments,
      List<FromItem> from,
      @Nullable Expr where,
      List<Target> returning,
      @Nullable With with)
      implements Change {}

  record Delete(
      SqlIdentifier table,
      @Nullable SqlIdentifier alias,
      List<FromItem> using,
      @Nullable Expr where,
      List<Target> returning,
      @Nullable With with)
      implements Change {}

  /// MERGE.
  record Merge(
      SqlIdentifier table,
      @Nullable SqlIdentifier alias,
      FromItem source,
      Expr condition,
      List<MergeClause> clauses,
      @Nullable With with)
      implements Statement {}

  /// WHEN [NOT] MATCHED [AND condition] THEN action.
  record MergeClause(boolean matched, @Nullable Expr condition, MergeAction action) {}

  /// What MERGE does to a row.
  sealed interface MergeAction {
    record Nothing() implements MergeAction {}

    record Delete() implements MergeAction {}

    record Update(List<Assignment> assignments) implements MergeAction {}

    /// @param values empty for DEFAULT VALUES
    record Insert(List<SqlIdentifier> columns, String overriding, List<Expr> values)
        implements MergeAction {}
  }

  record Truncate(List<SqlIdentifier> tables, boolean restartIdentity, boolean cascade)
      implements Statement {}

  /// COPY ... FROM STDIN or TO STDOUT.
  ///
  /// @param table null when a query is copied, whose text is `querySql`
  /// @param options lower-case names and values as written (`format`, `delimiter`, `null`,
  ///   `header`, `quote`, `escape`, `freeze`, `encoding`)
  record Copy(
      @Nullable SqlIdentifier table,
      List<SqlIdentifier> columns,
      @Nullable Statement query,
      String querySql,
      boolean from,
      Map<String, String> options)
      implements Statement {}

  record LockTable(List<SqlIdentifier> tables, String mode, boolean nowait) implements Statement {}

  // ---- definitions

  /// CREATE TABLE.
  ///
  /// @param options WITH (...) by lower-case name
  record CreateTable(
      SqlIdentifier name,
      boolean ifNotExists,
      boolean temporary,
      TableProperties.OnCommit onCommit,
      List<ColumnDefinition> columns,
      List<TableConstraint> constraints,
      List<TableLike> likes,
      Map<String, String> options,
      PartitionClauses partitions)
      implements Statement {
    public CreateTable(
        SqlIdentifier name,
        boolean ifNotExists,
        boolean temporary,
        TableProperties.OnCommit onCommit,
        List<ColumnDefinition> columns,
        List<TableConstraint> constraints,
        List<TableLike> likes,
        Map<String, String> options) {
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
    /// What is taken besides names, types and NOT NULL.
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
      boolean withData)
      implements Statement {}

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
      List<TableConstraint> constraints) {}

  /// A constraint of a table; the name is null if the system chooses it.
  sealed interface TableConstraint {
    @Nullable SqlIdentifier name();

    record PrimaryKey(
        @Nullable SqlIdentifier name,
        List<SqlIdentifier> columns,
        List<SqlIdentifier> include,
        ForeignKey.Timing timing)
        implements TableConstraint {}

    record Unique(
        @Nullable SqlIdentifier name,
        List<SqlIdentifier> columns,
        List<SqlIdentifier> include,
        boolean nullsNotDistinct,
        ForeignKey.Timing timing)
        implements TableConstraint {}

    record Check(@Nullable SqlIdentifier name, Expression condition) implements TableConstraint {}

    /// @param referencedColumns empty for the primary key of the referenced table
    record Reference(
        @Nullable SqlIdentifier name,
        List<SqlIdentifier> columns,
        SqlIdentifier table,
        List<SqlIdentifier> referencedColumns,
        ForeignKey.Action onDelete,
        ForeignKey.Action onUpdate,
        boolean matchFull,
        ForeignKey.Timing timing,
        List<SqlIdentifier> setOnDelete)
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
      implements Statement {}

  /// One element of an index's key, or of the target of ON CONFLICT. The order is that of {@link
  /// IndexColumn}.
  ///
  /// @param column null for an expression
  /// @param operatorClass null when none is named
  record IndexElement(
      @Nullable SqlIdentifier column,
      Expression expression,
      @Nullable SqlIdentifier operatorClass,
      boolean descending,
      boolean nullsFirst) {}

  record CreateView(
      SqlIdentifier name,
      boolean temporary,
      boolean orReplace,
      List<SqlIdentifier> columns,
      Query query,
      String querySql,
      TableProperties.CheckOption checkOption,
      Set<RowSecurity.Option> security)
      implements Statement {}

  /// CREATE, ALTER and DROP of types and domains.
  record DefineType(TypeChange change) implements Statement {}

  /// CREATE, ALTER or DROP TRIGGER.
  record DefineTrigger(TriggerChange change) implements Statement {}

  /// CREATE, ALTER or DROP POLICY.
  record DefinePolicy(PolicyStatement change) implements Statement {}

  record DefineRoutine(RoutineChange change) implements Statement {}

  /// DO.
  record Do(String language, String code) implements Statement {}

  /// CALL of a procedure.
  record Call(Expr.Call procedure) implements Statement {
    /// A query that runs it. Its one row has the outputs, or a value of type void.
    public Query asQuery() {
      return ProcedureQueries.of(procedure, Expr.Call.Flag.PROCEDURE);
    }

    /// A query whose one row has the procedure's id, a NULL of its result's type, and its inputs.
    public Query argumentsQuery() {
      return ProcedureQueries.of(procedure, Expr.Call.Flag.ARGUMENTS);
    }
  }

  /// CREATE, ALTER or DROP PUBLICATION.
  record DefinePublication(PublicationChange change) implements Statement {}

  /// CREATE, ALTER and DROP of extensions and of text search configurations.
  record DefineExtension(ExtensionChange change) implements Statement {}

  record RefreshMaterializedView(SqlIdentifier name, boolean concurrently, boolean withData)
      implements Statement {}

  record CreateSchema(
      @Nullable SqlIdentifier name, boolean ifNotExists, @Nullable SqlIdentifier owner)
      implements Statement {}

  record CreateDatabase(SqlIdentifier name, Map<String, String> options) implements Statement {}

  record CreateSequence(
      SqlIdentifier name, boolean temporary, boolean ifNotExists, SequenceOptions options)
      implements Statement {}

  record AlterSequence(SqlIdentifier name, boolean ifExists, SequenceOptions options)
      implements Statement {}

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
  record CreateRole(SqlIdentifier name, RoleOptions options) implements Statement {}

  record AlterRole(SqlIdentifier name, RoleOptions options) implements Statement {}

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
      implements Statement {}

  /// What a statement drops, comments on or renames.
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
      implements Statement {}

  /// One action of ALTER.
  sealed interface AlterAction {
    record AddColumn(ColumnDefinition column, boolean ifNotExists) implements AlterAction {}

    record DropColumn(SqlIdentifier column, boolean ifExists, boolean cascade)
        implements AlterAction {}

    record AddConstraint(TableConstraint constraint, boolean notValid) implements AlterAction {}

    record ValidateConstraint(SqlIdentifier constraint) implements AlterAction {}

    /// ALTER CONSTRAINT, which changes when a foreign key is checked.
    record AlterConstraint(SqlIdentifier constraint, ForeignKey.Timing timing)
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

    record DropExpression(SqlIdentifier column, boolean ifExists) implements AlterAction {}

    /// ADD GENERATED ... AS IDENTITY.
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
        TableProperties.@Nullable CheckOption checkOption)
        implements AlterAction {}

    /// @param index empty unless the identity is an index
    record SetReplicaIdentity(TableReplication.Identity identity, String index)
        implements AlterAction {}

    /// ALLOW_CONNECTIONS and CONNECTION LIMIT of a database, named as in {@link CreateDatabase}.
    record SetLimits(Map<String, String> options) implements AlterAction {}

    /// SPLIT AT VALUES (a, b), (c, d): split points of the primary key, or of the index.
    record SplitAt(List<List<Expr>> points) implements AlterAction {}

    /// UNSPLIT AT VALUES (a, b), (c, d) or UNSPLIT ALL: such borders may go.
    ///
    /// @param points empty: all of the table
    record Unsplit(List<List<Expr>> points) implements AlterAction {}

    /// ALTER PRIMARY KEY USING COLUMNS, as in CockroachDB.
    record AlterPrimaryKey(List<SqlIdentifier> columns) implements AlterAction {}

    /// An option that has no meaning here: SET (fillfactor = ...), SET STATISTICS and the like.
    record Ignored(String text) implements AlterAction {}
  }

  /// COMMENT ON. The text is null for IS NULL.
  record Comment(String objectKind, SqlIdentifier name, @Nullable String text)
      implements Statement {}

  /// ALTER ... CONFIGURE ZONE.
  ///
  /// @param values none for DISCARD
  record ConfigureZone(
      ZoneOwner target, SqlIdentifier name, boolean ifExists, List<ZoneValue> values)
      implements Statement {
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
      boolean cascade)
      implements Statement {}

  /// @param name in lower case; `all` for ALL
  /// @param columns empty for the whole object
  record GrantedPrivilege(String name, List<SqlIdentifier> columns) {}

  /// ALTER DEFAULT PRIVILEGES.
  ///
  /// @param roles who makes the objects; empty for the user
  /// @param schemas where; empty for everywhere
  /// @param grant its kind of object is the singular, it names none
  record GrantByDefault(List<SqlIdentifier> roles, List<SqlIdentifier> schemas, Grant grant)
      implements Statement {}

  /// What sessions begin with: ALTER DATABASE … SET and ALTER ROLE … SET, and RESET.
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
      implements Statement {}

  /// GRANT or REVOKE of membership in roles.
  ///
  /// @param optionOnly REVOKE ADMIN OPTION FOR
  /// @param withOption WITH ADMIN OPTION
  record GrantRole(
      boolean revoke,
      boolean optionOnly,
      List<SqlIdentifier> roles,
      List<SqlIdentifier> grantees,
      boolean withOption)
      implements Statement {}

  /// DROP OWNED BY, or REASSIGN OWNED BY ... TO.
  ///
  /// @param newOwner null for DROP OWNED
  record Owned(List<SqlIdentifier> roles, @Nullable SqlIdentifier newOwner, boolean cascade)
      implements Statement {}

  // ---- transactions

  /// BEGIN or START TRANSACTION, which the command tag tells apart.
  record Begin(TransactionModes modes, boolean started) implements Statement {}

  /// What BEGIN, SET TRANSACTION and SET SESSION CHARACTERISTICS say; null where nothing was said.
  record TransactionModes(
      @Nullable String isolation, @Nullable Boolean readOnly, @Nullable Boolean deferrable) {
    public static final TransactionModes NONE = new TransactionModes(null, null, null);
  }

  /// @param chain AND CHAIN
  record Commit(boolean chain) implements Statement {}

  record Rollback(boolean chain) implements Statement {}

  record Savepoint(String name) implements Statement {}

  record Release(String name) implements Statement {}

  record RollbackTo(String name) implements Statement {}

  /// SET TRANSACTION, or SET SESSION CHARACTERISTICS AS TRANSACTION.
  ///
  /// @param snapshot the identifier of SET TRANSACTION SNAPSHOT, which comes without modes
  record SetTransaction(boolean session, TransactionModes modes, @Nullable String snapshot)
      implements Statement {}

  /// SET CONSTRAINTS; no names mean ALL.
  record SetConstraints(List<SqlIdentifier> names, boolean deferred) implements Statement {}

  // ---- session

  /// SET name = values. Null values mean DEFAULT. `SET TIME ZONE x` sets `timezone`, `SET NAMES x`
  /// `client_encoding`, `SET ROLE x` `role`, `SET SESSION AUTHORIZATION x` `session_authorization`.
  record SetVariable(String name, @Nullable List<String> values, boolean local)
      implements Statement {}

  /// RESET; null for RESET ALL.
  record Reset(@Nullable String name) implements Statement {}

  /// SHOW; `all` for SHOW ALL.
  record Show(String name) implements Statement {}

  /// A statement about cluster settings.
  sealed interface ClusterSettingStatement extends Statement {
    /// SET CLUSTER SETTING; a null value for RESET and DEFAULT.
    record Set(String name, @Nullable String value) implements ClusterSettingStatement {}

    /// SHOW CLUSTER SETTING; a null name for all.
    record Show(@Nullable String name) implements ClusterSettingStatement {}
  }

  /// DISCARD ALL, PLANS, SEQUENCES or TEMP, in lower case.
  record Discard(String what) implements Statement {}

  // ---- statements about statements

  /// EXPLAIN. Options in lower case (`verbose`, `costs`, `format` ...).
  record Explain(Statement statement, boolean analyze, Map<String, String> options)
      implements Statement {}

  /// PREPARE name (types) AS statement.
  ///
  /// @param sql the statement's own text
  record Prepare(String name, List<SqlType> types, Statement statement, String sql)
      implements Statement {}

  record Execute(String name, List<Expression> arguments) implements Statement {}

  /// DEALLOCATE; null for ALL.
  record Deallocate(@Nullable String name) implements Statement {}

  record DeclareCursor(
      String name, boolean scroll, boolean hold, boolean binary, Query query, String querySql)
      implements Statement {}

  /// FETCH or MOVE.
  ///
  /// @param direction one of `forward`, `backward`, `absolute`, `relative`
  /// @param count {@link Long#MAX_VALUE} for ALL
  record Fetch(String cursor, String direction, long count, boolean move) implements Statement {}

  /// CLOSE; null for ALL.
  record CloseCursor(@Nullable String name) implements Statement {}

  // ---- backups and jobs

  /// A statement that starts, inspects or controls a resumable job. Options have lower-case names.
  sealed interface JobStatement extends Statement {
    /// Its first words, for messages.
    String command();

    default boolean isShow() {
      return command().startsWith("SHOW");
    }
  }

  /// @param incremental INTO LATEST IN
  record Backup(
      BackupTargets targets,
      boolean incremental,
      TextArgument uri,
      @Nullable TextArgument asOf,
      Map<String, TextArgument> options)
      implements JobStatement {
    @Override
    public String command() {
      return "BACKUP";
    }
  }

  /// @param chain null for LATEST
  record Restore(
      BackupTargets targets,
      @Nullable TextArgument chain,
      TextArgument uri,
      @Nullable TextArgument asOf,
      Map<String, TextArgument> options)
      implements JobStatement {
    @Override
    public String command() {
      return "RESTORE";
    }
  }

  record ShowBackups(TextArgument uri) implements JobStatement {
    @Override
    public String command() {
      return "SHOW BACKUPS";
    }
  }

  /// @param chain null for LATEST
  record ShowBackup(
      @Nullable TextArgument chain, TextArgument uri, Map<String, TextArgument> options)
      implements JobStatement {
    @Override
    public String command() {
      return "SHOW BACKUP";
    }
  }

  record ControlJob(Action action, TextArgument job) implements JobStatement {
    /// The word before JOB.
    public enum Action {
      PAUSE,
      RESUME,
      CANCEL
    }

    @Override
    public String command() {
      return action + " JOB";
    }
  }

  /// A statement about schedules of backups.
  sealed interface ScheduleStatement extends JobStatement {}

  /// @param full null without FULL BACKUP, and with ALWAYS
  record CreateSchedule(
      TextArgument name,
      boolean ifNotExists,
      Backup backup,
      TextArgument recurring,
      @Nullable TextArgument full,
      boolean alwaysFull,
      Map<String, TextArgument> options)
      implements ScheduleStatement {
    @Override
    public String command() {
      return "CREATE SCHEDULE";
    }
  }

  record ShowSchedules() implements ScheduleStatement {
    @Override
    public String command() {
      return "SHOW SCHEDULES";
    }
  }

  /// @param schedule its name or id
  record ControlSchedule(Verb action, TextArgument schedule, boolean ifExists)
      implements ScheduleStatement {
    /// The word before SCHEDULE.
    public enum Verb {
      PAUSE,
      RESUME,
      DROP
    }

    @Override
    public String command() {
      return action + " SCHEDULE";
    }
  }

  // ---- upkeep and messages

  /// ANALYZE; no table means all.
  record Analyze(List<SqlIdentifier> tables, boolean vacuum, boolean skipsLocked)
      implements Statement {}

  record CheckTable(List<SqlIdentifier> tables) implements Statement {}

  /// @param name null for the session's database
  record Reindex(Scope scope, @Nullable SqlIdentifier name, boolean concurrently, boolean verbose)
      implements Statement {
    /// What the name stands for.
    public enum Scope {
      INDEX,
      TABLE,
      SCHEMA,
      DATABASE,
      SYSTEM
    }
  }

  /// VACUUM, CLUSTER, CHECKPOINT: nothing to do here, but clients send them.
  ///
  /// @param command upper case, as in the command tag
  /// @param tables those that it names, which must exist
  /// @param index the one that CLUSTER names
  record Upkeep(String command, List<SqlIdentifier> tables, @Nullable String index)
      implements Statement {
    public Upkeep(String command) {
      this(command, List.of(), null);
    }
  }

  /// ALTER LARGE OBJECT … OWNER TO, which dumps have.
  record AlterLargeObject(long oid, SqlIdentifier owner) implements Statement {}

  record Listen(String channel) implements Statement {}

  record Notify(String channel, String payload) implements Statement {}

  /// UNLISTEN; null for all channels.
  record Unlisten(@Nullable String channel) implements Statement {}
}
