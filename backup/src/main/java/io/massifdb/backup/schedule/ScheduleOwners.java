package io.massifdb.backup.schedule;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.txnlayer.Transaction;
import java.util.List;

/// Ties schedules to their owners. A schedule sends data to storage that its owner chose, so it
/// must not outlive the owner's right to do that.
public final class ScheduleOwners {
  private ScheduleOwners() {}

  /// Applies role DDL to schedules, which are stored outside the catalog.
  ///
  /// @param context the state before the statement
  /// @return the change, with a warning for each schedule that it stops
  public static SchemaChange follow(
      Statement statement, DdlContext context, SchemaChange change, KvTransaction kv) {
    if (statement instanceof Ddl.Owned owned && owned.newOwner() != null) {
      String newOwner = context.roleName(owned.newOwner());
      // Handing a database's tables to an application's role must not stop the backups.
      if (context.rights().isUnrestricted() && context.rights().ofRole(newOwner).isUnrestricted()) {
        owned
            .roles()
            .forEach(it -> ScheduleStore.reassign(context.roleName(it), newOwner, kv.open()));
      }
    }
    SchemaChange result = change;
    for (DescriptorChange each : change.catalog().changesSince(context.catalog())) {
      if (!(each.before() instanceof RoleDescriptor old)) {
        continue;
      }
      if (!(each.after() instanceof RoleDescriptor now)) {
        requireNone(old.name(), kv.open());
      } else if (!now.name().equals(old.name())) {
        ScheduleStore.reassign(old.name(), now.name(), kv.open());
      } else if (old.superuser() && !now.superuser()) {
        for (Schedule schedule : ScheduleStore.ownedBy(old.name(), kv.open())) {
          result = result.with(new SchemaChange.Notice("01000", stopped(schedule)));
        }
      }
    }
    return result;
  }

  private static void requireNone(String role, Transaction transaction) {
    List<Schedule> owned = ScheduleStore.ownedBy(role, transaction);
    if (!owned.isEmpty()) {
      throw new SqlException(
          SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
          "role \"" + role + "\" cannot be dropped because some objects depend on it",
          "owner of schedule " + owned.getFirst().name(),
          "Drop the schedule, or give it to a superuser with REASSIGN OWNED.");
    }
  }

  /// An owner without a role passes, so that an upgrade does not stop the backups of a trusted user
  /// or of a role that an earlier release renamed.
  static void requireNotDemoted(Schedule schedule, CatalogSnapshot catalog) {
    if (catalog.role(schedule.owner()).filter(it -> !it.superuser()).isPresent()) {
      throw new SqlException(SqlState.INSUFFICIENT_PRIVILEGE, stopped(schedule));
    }
  }

  private static String stopped(Schedule schedule) {
    return "schedule \"%s\" makes no backups while its owner \"%s\" is not a superuser"
        .formatted(schedule.name(), schedule.owner());
  }
}
