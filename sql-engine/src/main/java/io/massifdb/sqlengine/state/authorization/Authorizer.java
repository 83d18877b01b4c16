package io.massifdb.sqlengine.state.authorization;

import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.PredefinedRole;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.grant.GrantAuthority;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.JobStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * States who may run each kind of statement. The switch has no default, so a new kind does not
 * compile until it has a rule. What is known only while a statement runs, or can also be reached
 * through a function, is decided by the other public methods. Every refusal is an SqlException with
 * SQLSTATE 42501.
 */
public final class Authorizer {
  private Authorizer() {}

  private sealed interface Rule {}

  private enum Fixed implements Rule {
    /** The statement affects only its own session, or PostgreSQL allows it to every role. */
    ANY_ROLE,
    /** The statement runs a plan, and {@link AccessCheck} checks each run of a plan. */
    PRIVILEGES_OF_PLAN,
    /**
     * The statement asks a method of this class for each item, because it skips a forbidden item,
     * because the items are not in the catalog, or because a function can do the same.
     */
    ITEM_BY_ITEM
  }

  /** Superusers pass; every other role must pass the check. */
  private record Requires(Consumer<Requirements> check) implements Rule {}

  /**
   * Refuses a statement that the current role may not run.
   *
   * @param context the role and the catalog under which the statement will run; asked for only if
   *     the rule needs it
   */
  public static void check(Statement statement, Supplier<DdlContext> context) {
    if (rule(statement) instanceof Requires(var check)) {
      DdlContext current = context.get();
      if (!current.rights().isUnrestricted()) {
        check.accept(new Requirements(current));
      }
    }
  }

  /** What GRANT and REVOKE may change on each object. */
  public static GrantAuthority grantAuthority(Rights user) {
    return new GrantOptions(user);
  }

  /** A table's owner and its database's owner may. */
  public static boolean mayAnalyze(Rights user, TableDescriptor table) {
    return user.ownsRelation(table)
        || user.catalog()
            .database(table.databaseId())
            .filter(it -> user.owns(it.owner()))
            .isPresent();
  }

  /** The statement and the error of a job can hold values of its table. */
  public static boolean maySeeJob(Rights user, long tableId) {
    return user.isUnrestricted()
        || user.catalog().table(tableId).filter(it -> user.owns(it.owner())).isPresent();
  }

  /// Whoever may see a job may pause, resume and cancel it.
  public static void checkControlJob(Rights user, long tableId, String command) {
    if (!maySeeJob(user, tableId)) {
      throw refusal("must be superuser or owner of the job's table to do " + command);
    }
  }

  /** Refuses a session in a database without CONNECT, or in one that is gone (null). */
  public static void checkConnect(Rights user, String name, @Nullable DatabaseDescriptor database) {
    if (database == null || !user.may("connect", database)) {
      throw new SqlException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied for database \"" + name + "\"",
          "User does not have CONNECT privilege.",
          null);
    }
  }

  /** Whoever has the attribute REPLICATION can read the changes of every published table. */
  public static void checkReplication(Rights user, String name, String action) {
    if (!user.isUnrestricted()
        && user.catalog().role(name).filter(RoleDescriptor::showsReplication).isEmpty()) {
      throw refusal("must be superuser or replication role to " + action);
    }
  }

  /** The session user decides, not the current one. */
  public static void checkSetRole(Rights sessionUser, RoleDescriptor role) {
    if (!sessionUser.isMember(role)) {
      throw refusal("permission denied to set role \"" + role.name() + "\"");
    }
  }

  /** Whoever logged in decides, not the session user. */
  public static void checkSetSessionAuthorization(Rights login) {
    if (!login.isUnrestricted()) {
      throw refusal("permission denied to set session authorization");
    }
  }

  /** Only its owner may read, write, remove or give away a large object. */
  public static void checkLargeObject(Rights user, long oid, String owner) {
    if (!user.owns(Owner.named(owner))) {
      throw refusal("permission denied for large object " + oid);
    }
  }

  /** Refuses to give a large object to a role whose privileges the user lacks. */
  public static void checkNewOwner(Rights user, String owner) {
    if (!user.owns(Owner.named(owner))) {
      throw refusal("must be member of role \"" + owner + "\"");
    }
  }

  /** Refuses to cancel the query of a session of {@code target}, or to terminate that session. */
  public static void checkSignal(Rights user, String target, boolean terminate) {
    if (user.isUnrestricted()) {
      return;
    }
    RoleDescriptor role = user.catalog().role(target).orElse(null);
    if (role == null || role.superuser()) {
      throw refusal(
          "must be a superuser to "
              + (terminate ? "terminate superuser process" : "cancel superuser query"));
    }
    if (!user.has(role.id()) && !user.has(PredefinedRole.SIGNAL_BACKEND)) {
      throw refusal(
          "must be a member of the role whose "
              + (terminate ? "process is being terminated" : "query is being canceled")
              + " or member of pg_signal_backend");
    }
  }

  public static SqlException refusal(String message) {
    return new SqlException(SqlState.INSUFFICIENT_PRIVILEGE, message);
  }

  private static Rule rule(Statement statement) {
    return switch (statement) {
      case Statement.Query _,
          Statement.Insert _,
          Statement.Update _,
          Statement.Delete _,
          Statement.Merge _,
          Utility.Copy _,
          Utility.Explain _,
          Utility.Call _,
          Utility.Execute _,
          Utility.DeclareCursor _ ->
          Fixed.PRIVILEGES_OF_PLAN;
      case Utility.Begin _,
          Utility.Commit _,
          Utility.Rollback _,
          Utility.Savepoint _,
          Utility.Release _,
          Utility.RollbackTo _,
          Utility.SetTransaction _,
          Utility.SetConstraints _,
          Utility.Reset _,
          Utility.Discard _,
          Utility.Prepare _,
          Utility.Deallocate _,
          Utility.Fetch _,
          Utility.CloseCursor _,
          Utility.Listen _,
          Utility.Notify _,
          Utility.Unlisten _ ->
          Fixed.ANY_ROLE;
      case Utility.SetVariable _, // checkSetRole, checkSetSessionAuthorization
          Utility.Show _, // maySeeJob
          JobStatement.ControlJob _, // checkControlJob
          Utility.Analyze _, // mayAnalyze
          Utility.AlterLargeObject _ -> // checkLargeObject, checkNewOwner
          Fixed.ITEM_BY_ITEM;
      case Utility.Upkeep upkeep ->
          upkeep.command().equals("CHECKPOINT")
              ? new Requires(role -> role.superuser("do CHECKPOINT"))
              : Fixed.ANY_ROLE; // the others do nothing
      case JobStatement job -> new Requires(role -> role.superuser("do " + job.command()));
      case Utility.ClusterSettingStatement _ ->
          new Requires(role -> role.superuser("show or change cluster settings"));
      case Utility.Do block -> new Requires(role -> role.useLanguage(block.language()));
      case Utility.LockTable lock -> new Requires(role -> role.lock(lock));
      case Ddl.Truncate truncate -> new Requires(role -> role.truncate(truncate));
      case Ddl.CreateTable create ->
          new Requires(role -> role.create(create.name(), create.temporary()));
      case Ddl.CreateTableAs create ->
          new Requires(role -> role.create(create.name(), create.temporary()));
      case Ddl.CreateView create ->
          new Requires(role -> role.create(create.name(), create.temporary()));
      case Ddl.CreateSequence create ->
          new Requires(role -> role.create(create.name(), create.temporary()));
      case Ddl.CreateIndex create -> new Requires(role -> role.createIndex(create.table()));
      case Ddl.Reindex reindex -> new Requires(role -> role.reindex(reindex));
      case Utility.CheckTable check ->
          new Requires(role -> check.tables().forEach(role::ownRelation));
      case Ddl.CreateSchema _ -> new Requires(Requirements::createInDatabase);
      case Ddl.CreateDatabase _ -> new Requires(Requirements::createDatabase);
      case Ddl.RefreshMaterializedView refresh ->
          new Requires(role -> role.ownRelation(refresh.name()));
      case Ddl.AlterSequence alter -> new Requires(role -> role.ownRelation(alter.name()));
      case Ddl.Alter alter -> new Requires(role -> role.alter(alter));
      case Ddl.Drop drop -> new Requires(role -> role.drop(drop));
      case Ddl.DefineType define -> new Requires(role -> role.defineType(define.change()));
      case Ddl.DefineTrigger define -> new Requires(role -> role.defineTrigger(define.change()));
      case Ddl.DefinePolicy define ->
          new Requires(role -> role.ownRelation(define.change().table()));
      case Ddl.DefineRoutine _ -> Fixed.ITEM_BY_ITEM; // ddl.routine asks for each routine
      case Ddl.DefineExtension _ -> Fixed.ITEM_BY_ITEM; // it depends on what is installed
      case Ddl.DefinePublication define ->
          new Requires(role -> role.publications().check(define.change()));
      case Ddl.ConfigureZone zone -> new Requires(role -> role.configureZone(zone));
      case Ddl.Comment comment -> new Requires(role -> role.comment(comment));
      case Ddl.Grant grant -> new Requires(role -> role.grant(grant)); // and grantAuthority
      case Ddl.CreateRole create ->
          new Requires(role -> role.roles().create(create.name(), create.options()));
      case Ddl.AlterRole alter -> new Requires(role -> role.roles().alter(alter));
      case Ddl.AlterSettings alter -> new Requires(role -> role.alterSettings(alter));
      case Ddl.GrantRole grant -> new Requires(role -> role.roles().administer(grant.roles()));
      case Ddl.GrantByDefault grant -> new Requires(role -> role.roles().memberOf(grant.roles()));
      case Ddl.Owned owned -> new Requires(role -> role.roles().owned(owned));
    };
  }

  public static void checkLock(Rights rights, Utility.LockTable lock, TableDescriptor table) {
    List<String> anyOf =
        switch (lock.mode()) {
          case "access share" -> List.of("select");
          case "row exclusive" -> List.of("insert", "update", "delete", "truncate");
          default -> List.of("update", "delete", "truncate");
        };
    if (anyOf.stream().noneMatch(privilege -> rights.may(privilege, table))) {
      throw Rights.denied(table.kindName(), table.name());
    }
  }
}
