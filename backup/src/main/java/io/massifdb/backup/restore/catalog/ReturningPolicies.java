package io.massifdb.backup.restore.catalog;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ObjectComments;
import io.massifdb.catalog.descriptor.Policy;
import io.massifdb.catalog.descriptor.RowSecurity;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.policy.Policies;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.systemcatalog.dependency.PolicyTranslation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Gives existing tables the restrictive policies back that DROP ... CASCADE took along with a
/// restored table. Without such a policy a table shows more rows, so one that cannot have its
/// condition again returns with `false`.
///
/// @param lost see [LossReport#restrictions]
/// @param then the whole catalog of the moment
/// @param sameCluster whether that catalog has this cluster's ids
public record ReturningPolicies(
    List<Lost> lost, IdMap ids, CatalogSnapshot then, boolean sameCluster) {

  /// @param old the policy's table at the moment
  /// @param tableId the existing table that stands for it
  public record Lost(TableDescriptor old, Policy policy, long tableId) {}

  /// Returns the catalog with the policies, and a warning for each.
  ///
  /// @param restored the catalog with the restored tables
  public Restoration applyTo(CatalogSnapshot restored, DdlContext context) {
    CatalogSnapshot catalog = restored;
    List<String> remarks = new ArrayList<>();
    for (Lost it : lost) {
      TableDescriptor table = catalog.table(it.tableId()).orElse(null);
      if (table == null || !lacks(table, it.policy())) {
        continue;
      }
      String what =
          "restrictive policy \"%s\" of %s"
              .formatted(it.policy().name(), Selection.describe(table, catalog));
      if (!context.rights().ownsRelation(table)) {
        throw new SqlException(
                SqlState.INSUFFICIENT_PRIVILEGE, "must be owner of table " + table.name())
            .withDetail("The " + what + " used a restored table, and has to come back with it.")
            .withHint("Have a superuser run the restore, or restore WITH new_table_name.");
      }
      Optional<Policy> whole = withConditions(it, catalog);
      Policy policy = whole.orElseGet(() -> closed(it.policy()));
      remarks.add(
          whole.isPresent()
              ? what + " is back as it was at that time"
              : what
                  + " is back with the condition false, and admits no row until ALTER POLICY:"
                  + " it needs objects that are gone or have changed");
      catalog = catalog.with(with(policy, it.old(), table, catalog, context));
    }
    return new Restoration(catalog, remarks);
  }

  /// Whether the table has the policy neither under another name, nor a successor of its name.
  static boolean lacks(TableDescriptor table, Policy policy) {
    return !Each.any(
        table.properties().security().policies(),
        it -> it.id() == policy.id() || it.name().equals(policy.name()));
  }

  private TableDescriptor with(
      Policy policy,
      TableDescriptor old,
      TableDescriptor table,
      CatalogSnapshot catalog,
      DdlContext context) {
    // The members of a role that is gone can no longer be told from other users.
    boolean hasRoles =
        Each.all(policy.roleIds(), id -> ids.exists(id) && catalog.role(ids.id(id)).isPresent());
    RowSecurity security =
        table
            .properties()
            .security()
            .with(
                new Policy(
                    context.newId().getAsLong(),
                    policy.name(),
                    policy.command(),
                    /* permissive= */ false,
                    hasRoles ? Each.map(policy.roleIds(), ids::id) : List.of(Privilege.PUBLIC),
                    policy.usingSql(),
                    policy.checkSql()));
    ObjectComments.Target target =
        ObjectComments.Target.named(Policies.COMMENT_KIND, policy.name());
    return security
        .on(table)
        .withComments(table.comments().with(target, old.comments().on(target).orElse(null)))
        .withVersion(table.version() + 1);
  }

  private static Policy closed(Policy policy) {
    String never = StoredText.resolved("false");
    Policy result = policy.usingSql() == null ? policy : policy.withUsing(never);
    return policy.checkSql() == null ? result : result.withCheck(never);
  }

  /// Empty unless all that the conditions need is restored, or is the very object that they used.
  private Optional<Policy> withConditions(Lost it, CatalogSnapshot catalog) {
    if (!sameCluster
        || it.old().id() != it.tableId()
        || !Definition.of(it.old(), it.policy()).stream()
            .flatMap(condition -> condition.references().stream())
            .allMatch(needed -> isThere(needed, catalog))) {
      return Optional.empty();
    }
    Renumbering renumbering = new Renumbering(this::presentId, _ -> null);
    PolicyTranslation translation = new PolicyTranslation(then, catalog);
    return PastPolicies.rewritten(
        it.policy(), it.old(), condition -> translation.of(condition).map(renumbering::text));
  }

  private long presentId(long id) {
    return ids.isRenumbered(id) && !ids.exists(id) ? ids.id(id) : id;
  }

  private boolean isThere(StoredText.Reference needed, CatalogSnapshot catalog) {
    long id = presentId(needed.objectId());
    if (needed.columnId() == 0) {
      return catalog.relation(id).isPresent();
    }
    Optional<ColumnDescriptor> old =
        then.table(needed.objectId()).flatMap(it -> it.findColumn(needed.columnId()));
    return old.isPresent()
        && catalog
            .table(id)
            .flatMap(it -> it.findColumn(needed.columnId()))
            .filter(it -> it.state().isPublic())
            .filter(it -> it.type().catalogOid() == presentId(old.get().type().catalogOid()))
            .isPresent();
  }
}
