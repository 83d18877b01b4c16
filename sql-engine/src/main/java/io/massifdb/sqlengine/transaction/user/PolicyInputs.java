package io.massifdb.sqlengine.transaction.user;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Policy;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.RowSecurity;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.partition.SpanningTable;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.sqlengine.state.authorization.Authorizer;
import io.massifdb.sqlengine.state.history.History;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.CatalogView;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlfrontend.bind.result.Access;
import io.massifdb.systemcatalog.dependency.ReachedCode;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Refuses a read of the past if a table that access rules depend on has changed since. A policy, a
/// view or a SECURITY DEFINER routine would see the old rows, and so could admit a role that has
/// since been removed from a membership table.
public final class PolicyInputs {
  private final BlockStatus status;
  private final KvTransaction kv;
  private final CatalogView catalogView;
  private final History history;

  /// Each object is checked once per transaction, since the transaction keeps its snapshot.
  private final Set<Long> unchanged = new HashSet<>();

  /// A routine's reads are known only when it runs, so if this is set, all nested statements are
  /// checked.
  private boolean callsRoutine;

  /// The query of a set-returning function may have been inlined into the plan.
  private boolean callsSetFunction;

  public PolicyInputs(
      BlockStatus status, KvTransaction kv, CatalogView catalogView, History history) {
    this.status = status;
    this.kv = kv;
    this.catalogView = catalogView;
    this.history = history;
  }

  /// Forgets what was checked, for a transaction with another snapshot.
  public void clear() {
    unchanged.clear();
    callsRoutine = false;
    callsSetFunction = false;
  }

  public void requireUnchanged(List<Access> accesses, Rights user) {
    Rights reader = user.pastReader();
    boolean lendsRights = !reader.owns(Owner.named(user.user()));
    boolean mayServePolicy = lendsRights || (callsRoutine && status.isNested());
    Set<Long> guarded = new HashSet<>();
    Set<Long> seen = new HashSet<>();
    Set<Long> named = new HashSet<>();
    for (Access access : accesses) {
      if (access instanceof Access.OnPolicies it && it.apply() && guarded.add(it.tableId())) {
        TableDescriptor table =
            user.governing(catalogView.catalog().table(it.tableId()).orElseThrow());
        for (Definition condition : Definition.of(table)) {
          if (condition.kind() == Definition.Kind.POLICY_USING && limitsReads(condition.policy())) {
            follow(condition, seen, user);
          }
        }
      }
    }
    for (Access access : accesses) {
      if (access instanceof Access.OnRelation it
          && (mayServePolicy || (callsSetFunction && !guarded.contains(it.relationId())))) {
        check(it.relationId(), seen, user);
      }
    }
    for (Access access : accesses) {
      if (access instanceof Access.OnRelation it && named.add(it.relationId())) {
        catalogView
            .catalog()
            .table(it.relationId())
            .filter(TableDescriptor::isView)
            .ifPresent(view -> checkView(view, seen, user));
      }
    }
  }

  /// A view acts like a policy if it is a security barrier or can find out who reads it. Any of its
  /// tables could be the membership table, so none may have changed, unless it reads only one.
  private void checkView(TableDescriptor view, Set<Long> seen, Rights user) {
    Rights reader = user.pastReader();
    if (reader.ownsRelation(view)) {
      return;
    }
    ReachedCode code = ReachedCode.of(Definition.queryOf(view), catalogView.catalog());
    boolean decides =
        user.governing(view).properties().security().has(RowSecurity.Option.SECURITY_BARRIER)
            || code.isDynamic()
            || code.readsSystemTable()
            || Each.any(code.builtIns(), Function::isGatewayOnly);
    if (decides
        && (code.combinesTables() || code.isDynamic())
        && Each.any(code.tables(), it -> !reader.may("select", it))) {
      check(view.id(), seen, user);
    }
  }

  private static boolean limitsReads(Policy policy) {
    return policy.command() == Policy.Command.ALL || policy.command() == Policy.Command.SELECT;
  }

  private void follow(Definition definition, Set<Long> seen, Rights user) {
    for (StoredText.Reference reference : definition.references()) {
      if (reference.objectId() != definition.owner().id()) {
        check(reference.objectId(), seen, user);
      }
    }
  }

  private void check(long id, Set<Long> seen, Rights user) {
    if (unchanged.contains(id) || !seen.add(id)) {
      return;
    }
    Relation relation = catalogView.catalog().relation(id).orElse(null);
    // A routine whose body is a string would now resolve the name to another object.
    if (relation != null
        && !fullName(id, catalogView.catalog()).equals(fullName(id, user.catalog()))) {
      throw changed(relation);
    }
    switch (relation) {
      case RoutineDescriptor routine -> {
        callsRoutine = true;
        callsSetFunction |= routine.returnsSet() && !routine.options().securityDefiner();
      }
      case TableDescriptor view when view.isView() -> follow(Definition.queryOf(view), seen, user);
      case TableDescriptor table -> requireSameRows(table, user.catalog());
      case null, default -> {}
    }
    unchanged.add(id);
  }

  private void requireSameRows(TableDescriptor table, CatalogSnapshot today) {
    List<KeySpan> spans = spans(table, catalogView.catalog());
    // TRUNCATE and the removal of a partition change the spans without writing rows.
    if (today.table(table.id()).filter(it -> spans(it, today).equals(spans)).isEmpty()
        || Each.any(spans, it -> history.hasChanged(it, kv.open().readTimestamp()))) {
      throw changed(table);
    }
  }

  private static Optional<List<String>> fullName(long id, CatalogSnapshot catalog) {
    return catalog
        .relation(id)
        .flatMap(
            it -> catalog.schema(it.schemaId()).map(schema -> List.of(schema.name(), it.name())));
  }

  private static SqlException changed(Relation relation) {
    return Authorizer.refusal("cannot apply an access rule to a read of the past")
        .withDetail(
            "A policy, a view or a SECURITY DEFINER routine depends on %s \"%s\", which has changed since."
                .formatted(relation.kindName(), relation.name()))
        .withHint("Read a later time, or use a role that needs none of them.");
  }

  private static List<KeySpan> spans(TableDescriptor table, CatalogSnapshot catalog) {
    return Each.map(
        PartitionTree.leaves(catalog, SpanningTable.of(catalog, table)),
        it -> TableLayout.of(it, "").primary().span());
  }
}
