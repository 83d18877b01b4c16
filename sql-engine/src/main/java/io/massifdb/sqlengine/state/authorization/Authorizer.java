package io.massifdb.sqlengine.state.authorization;

import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.PredefinedRole;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.grant.GrantAuthority;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Applies the [AccessRule] of a statement. What is known only while a statement runs, or can also
/// be reached through a function, is decided by the other public methods. Every refusal is an
/// SqlException with SQLSTATE 42501.
public final class Authorizer {
  private Authorizer() {}

  /// Refuses a statement that the current role may not run.
  ///
  /// @param context the role and the catalog under which the statement will run; asked for only if
  ///   the rule needs it
  public static void check(AccessRule rule, Supplier<DdlContext> context) {
    if (!(rule instanceof AccessRule.Unchecked)) {
      DdlContext current = context.get();
      if (!current.rights().isUnrestricted()) {
        rule.check(new Requirements(current));
      }
    }
  }

  /// Returns the authority that limits what the user's GRANT and REVOKE may change.
  public static GrantAuthority grantAuthority(Rights user) {
    return new GrantOptions(user);
  }

  /// A role with MAINTAIN on a table and the owner of its database may analyze and vacuum it.
  public static boolean mayAnalyze(Rights user, TableDescriptor table) {
    return user.may(Privilege.MAINTAIN, table)
        || user.catalog()
            .database(table.databaseId())
            .filter(it -> user.owns(it.owner()))
            .isPresent();
  }

  /// The warning about a table that ANALYZE or VACUUM may not work on.
  public static String skipping(TableDescriptor table, boolean vacuum) {
    return "permission denied to %s \"%s\", skipping it"
        .formatted(vacuum ? "vacuum" : "analyze", table.name());
  }

  /// A job's statement and error can contain values from its table, so they are restricted.
  public static boolean maySeeJob(Rights user, long tableId) {
    return user.isUnrestricted()
        || user.catalog().table(tableId).filter(it -> user.owns(it.owner())).isPresent();
  }

  /// Owning the table does not suffice, because stopping a job also stops its statement, which may
  /// work on the tables of others.
  ///
  /// @param starter the role that started the job; empty if the cluster did
  public static void checkControlJob(Rights user, long tableId, String starter, String command) {
    if (!maySeeJob(user, tableId)) {
      throw refusal("must be superuser or owner of the job's table to do " + command);
    }
    if (!starter.isEmpty() && !user.owns(Owner.named(starter))) {
      throw refusal("must have the privileges of the role that started the job to do " + command);
    }
  }

  /// Refuses a session in a database without CONNECT, or in one that is gone (null).
  public static void checkConnect(Rights user, String name, @Nullable DatabaseDescriptor database) {
    if (database == null || !user.may("connect", database)) {
      throw new SqlException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied for database \"" + name + "\"",
          "User does not have CONNECT privilege.",
          null);
    }
  }

  /// Requires the REPLICATION attribute, which lets a role read the changes of every published
  /// table.
  public static void checkReplication(Rights user, String name, String action) {
    if (!user.isUnrestricted()
        && user.catalog().role(name).filter(RoleDescriptor::showsReplication).isEmpty()) {
      throw refusal("must be superuser or replication role to " + action);
    }
  }

  /// SET ROLE is checked against the session user, not the current user.
  public static void checkSetRole(Rights sessionUser, RoleDescriptor role) {
    if (!sessionUser.mayBecome(role)) {
      throw refusal("permission denied to set role \"" + role.name() + "\"");
    }
  }

  /// This is checked against the user who logged in, not the session user.
  public static void checkSetSessionAuthorization(Rights login) {
    if (!login.isUnrestricted()) {
      throw refusal("permission denied to set session authorization");
    }
  }

  /// As in PostgreSQL, membership in the role that prepared a transaction does not suffice.
  public static void checkFinishPrepared(Rights user, long ownerId) {
    if (!user.isUnrestricted()
        && user.catalog().role(user.user()).filter(it -> it.id() == ownerId).isEmpty()) {
      throw new SqlException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied to finish prepared transaction",
          null,
          "Must be superuser or the user that prepared the transaction.");
    }
  }

  /// Only its owner may read the past of a large object.
  public static void checkLargeObject(Rights user, long oid, String owner) {
    if (!user.owns(Owner.named(owner))) {
      throw refusal("permission denied for large object " + oid);
    }
  }

  /// Refuses to give a large object to a role that the user cannot become, or whose privileges it
  /// lacks.
  public static void checkNewOwner(Rights user, String owner) {
    user.catalog().role(owner).ifPresent(user::requireToBecome);
    if (!user.owns(Owner.named(owner))) {
      throw refusal("must be member of role \"" + owner + "\"");
    }
  }

  /// Refuses to cancel the query of a session of `target`, or to terminate that session.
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

  public static void checkLock(Rights rights, Utility.LockTable lock, TableDescriptor table) {
    List<String> anyOf =
        switch (lock.mode()) {
          // The privilege for a mode also allows the weaker ones.
          case "access share" -> List.of("select", "insert", "update", "delete", "truncate");
          case "row share", "row exclusive" -> List.of("insert", "update", "delete", "truncate");
          default -> List.of("update", "delete", "truncate");
        };
    if (!rights.may(Privilege.MAINTAIN, table)
        && anyOf.stream().noneMatch(privilege -> rights.may(privilege, table))) {
      throw Rights.denied(table.kindName(), table.name());
    }
  }
}
