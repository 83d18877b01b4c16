package io.massifdb.sqlengine.state.authorization;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.RoutineOptions;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.DomainType;
import io.massifdb.sqlfrontend.bind.result.Access;
import io.massifdb.sqlfrontend.deparse.DefinitionTree;
import io.massifdb.sqlfrontend.tree.FromItem;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// Refuses code that the cluster would run unasked with one role's rights, although another role
/// has written it. That role would gain those rights, unless it can become the first one anyway. A
/// SECURITY DEFINER routine is harmless, since it runs as its own owner.
///
/// An instance serves one role under one catalog, and remembers what has passed. Confined to the
/// session's thread.
public final class ForeignCode {
  private final Rights user;
  private final CatalogSnapshot catalog;
  private final Set<Access> passed = new HashSet<>();
  private final Set<Long> passedReplicas = new HashSet<>();
  private final Set<Integer> passedDomains = new HashSet<>();

  /// The routines whose defaults [#checkParameterDefaults] is looking at.
  private final Set<Long> defaultsInCheck = new HashSet<>();

  /// @param user the role whose rights the code would get
  public ForeignCode(Rights user) {
    this.user = user;
    this.catalog = user.catalog();
  }

  /// Whether a role can gain nothing from running code as the user.
  public boolean trusts(Owner author) {
    String name = author.name(catalog);
    if (name.equals(user.user())) {
      return true;
    }
    Rights rights = user.ofRole(name);
    return rights.isUnrestricted()
        || catalog.role(user.user()).filter(rights::mayBecome).isPresent();
  }

  /// Refuses a routine whose owner could put any statement into it.
  public void requireOwn(RoutineDescriptor routine) {
    if (!routine.options().securityDefiner() && !trusts(routine.owner())) {
      throw refusal(
          "function %s belongs to role \"%s\""
              .formatted(routine.name(), routine.owner().name(catalog)),
          "Make it SECURITY DEFINER, or change its owner");
    }
  }

  /// Checks the routines that a definition names. The planner may inline them, so that no call
  /// shows.
  public void requireOwnRoutines(Definition definition) {
    CodeUses uses = CodeUses.of(definition, catalog);
    uses.routines().forEach(this::requireOwn);
    uses.definers().forEach(this::checkParameterDefaults);
  }

  /// The caller evaluates these, also if the routine is SECURITY DEFINER.
  private void checkParameterDefaults(RoutineDescriptor routine) {
    // A default may call its own routine.
    if (defaultsInCheck.add(routine.id())) {
      try {
        checkDefinitions(routine, Definition.Kind.PARAMETER_DEFAULT, "function " + routine.name());
      } finally {
        defaultsInCheck.remove(routine.id());
      }
    }
  }

  /// Checks the stored code that a statement with these accesses evaluates.
  public void requireNoneIn(List<Access> accesses) {
    for (Access access : accesses) {
      if (!passed.contains(access)) {
        check(access);
        passed.add(access);
      }
    }
  }

  /// Checks the conditions of a domain that a value is about to meet.
  public void requireNoneInChecks(DomainType domain) {
    if (!passedDomains.contains(domain.oid())) {
      checkDomain(domain.oid(), Definition.Kind.DOMAIN_CHECK);
      passedDomains.add(domain.oid());
    }
  }

  /// A domain holds copies of the code of its base domains, whose owners may be others.
  private void checkDomain(long id, Definition.Kind kind) {
    if (catalog.relation(id).orElse(null) instanceof TypeDescriptor type) {
      checkDefinitions(type, kind, "domain " + type.name());
      checkDomain(type.baseDomainId(), kind);
    }
  }

  /// Checks code that the object's owner can replace, and that runs as whoever uses the object.
  private void checkDefinitions(Relation object, Definition.Kind kind, String shown) {
    for (Definition definition : Each.filter(Definition.of(object), it -> it.kind() == kind)) {
      requireOwnRoutines(definition);
      if (!trusts(object.owner()) && usesRights(CodeUses.of(definition, catalog), 0)) {
        throw refusal(
            "another role may have written %s of %s".formatted(describe(definition), shown),
            "Move its calls into a SECURITY DEFINER function, or change its owner");
      }
    }
  }

  private void checkDomainDefaults(TableDescriptor table) {
    for (ColumnDescriptor column : table.columns()) {
      DomainType domain = column.type().domain();
      if (domain != null && column.defaultSql() == null) {
        checkDomain(domain.oid(), Definition.Kind.DOMAIN_DEFAULT);
      }
    }
  }

  private void check(Access access) {
    if (access instanceof Access.OnPolicies it && it.apply()) {
      check(catalog.table(it.tableId()).orElseThrow(), Definition::isOfPolicy);
    } else if (access instanceof Access.OnRelation it) {
      for (RoutineDescriptor routine : catalog.routine(it.relationId()).stream().toList()) {
        requireOwn(routine);
        checkParameterDefaults(routine);
      }
      for (TableDescriptor table : catalog.table(it.relationId()).stream().toList()) {
        check(table, code -> table.isView() && code.kind() == Definition.Kind.QUERY);
        if (!it.privilege().equals("select")) {
          boolean deletes = it.privilege().equals("delete");
          for (TableDescriptor part : PartitionTree.withDescendants(catalog, table)) {
            check(part, code -> runsInWrite(code, table, deletes, /* replica= */ false));
          }
          if (!deletes) {
            checkDomainDefaults(table);
          }
        }
      }
    }
  }

  private void check(TableDescriptor table, Predicate<Definition> runs) {
    for (Definition definition : Each.filter(Definition.of(table), runs)) {
      requireOwnRoutines(definition);
      requireOwnAuthor(table, definition);
    }
  }

  /// Checks the code that a subscription's writes evaluate. A routine that the table's owner has
  /// chosen may belong to any role, as in PostgreSQL, or a standby could not follow its primary.
  public void requireNoneInReplica(TableDescriptor table) {
    if (passedReplicas.contains(table.id())) {
      return;
    }
    for (TableDescriptor part : PartitionTree.subtree(catalog, table)) {
      for (Definition definition : Definition.of(part)) {
        if (runsInWrite(definition, table, /* deletes= */ false, /* replica= */ true)) {
          requireOwnAuthor(part, definition);
        }
      }
    }
    passedReplicas.add(table.id());
  }

  /// An UPDATE can move rows between partitions, so only a DELETE narrows the events.
  private static boolean runsInWrite(
      Definition code, TableDescriptor target, boolean deletes, boolean replica) {
    return switch (code.kind()) {
      case TRIGGER -> {
        Trigger trigger = code.trigger();
        yield trigger.mode().firesIn(replica)
            && (trigger.forEachRow() || (!replica && code.owner().id() == target.id()))
            && (deletes
                ? trigger.events().contains(Trigger.Event.DELETE)
                : !trigger.events().equals(Set.of(Trigger.Event.TRUNCATE)));
      }
      case INDEXED -> true;
      case DEFAULT, GENERATED, CHECK -> !deletes;
      default -> false;
    };
  }

  /// Another role must not choose what is called, or with which arguments, even among the user's
  /// own routines.
  private void requireOwnAuthor(TableDescriptor table, Definition definition) {
    boolean isTrigger = definition.kind() == Definition.Kind.TRIGGER;
    if (isTrigger) {
      requireOwnTrigger(table, definition.trigger());
    }
    boolean hasOtherAuthors =
        !trusts(table.owner())
            || (isTrigger && (definition.trigger().byGrantee() || othersMayCreateTriggers(table)));
    if (!hasOtherAuthors) {
      return;
    }
    CodeUses uses = CodeUses.of(definition, catalog);
    if (!trusts(table.owner())) {
      for (TableDescriptor ancestor : PartitionTree.ancestors(catalog, table)) {
        if (trusts(ancestor.owner())) {
          for (Definition above : Definition.of(ancestor)) {
            uses = uses.without(CodeUses.of(above, catalog));
          }
        }
      }
    }
    long function = isTrigger ? definition.trigger().action().functionId() : 0;
    if (usesRights(uses, function) || (definition.isOfPolicy() && readsOtherTables(definition))) {
      throw refusal(
          "another role may have written %s of %s \"%s\""
              .formatted(describe(definition), table.kindName(), table.name()),
          isTrigger && trusts(table.owner())
              ? "Revoke TRIGGER from other roles, and let the table's owner create it again"
              : "Move its calls into a SECURITY DEFINER function, or change the table's owner");
    }
  }

  /// @param exempt the id of a routine that is judged elsewhere, or 0
  private boolean usesRights(CodeUses uses, long exempt) {
    return !uses.actingBuiltIns().isEmpty()
        || Each.any(uses.routines(), it -> it.id() != exempt && !isOwnAndImmutable(it));
  }

  private void requireOwnTrigger(TableDescriptor table, Trigger trigger) {
    boolean isOwn =
        Each.any(
            PartitionTree.lineage(catalog, table),
            it ->
                trusts(it.owner())
                    && (it.id() == table.id()
                        || (trigger.forEachRow()
                            && PartitionTree.original(it, trigger).isPresent())));
    boolean lends =
        catalog
            .routine(trigger.action().functionId())
            .filter(it -> !it.options().securityDefiner())
            .isPresent();
    if (lends && (trigger.byGrantee() || !isOwn)) {
      throw refusal(
          "another role has created trigger \"%s\" on \"%s\""
              .formatted(trigger.name(), table.name()),
          "Make its function SECURITY DEFINER, or "
              + (isOwn ? "let the table's owner create it again" : "change the table's owner"));
    }
  }

  /// A dump does not say who has created a trigger, so [Trigger#byGrantee] may have been lost.
  private boolean othersMayCreateTriggers(TableDescriptor table) {
    return Each.any(
        table.properties().privileges(),
        it ->
            it.name().equals("trigger")
                && it.roleId() != Privilege.REVOKED_FROM_OWNER
                && !trusts(Owner.ofRole(it.roleId())));
  }

  private static boolean readsOtherTables(Definition policy) {
    return DefinitionTree.any(policy, FromItem.Table.class::isInstance);
  }

  private boolean isOwnAndImmutable(RoutineDescriptor routine) {
    return routine.options().volatility() == RoutineOptions.Volatility.IMMUTABLE
        && trusts(routine.owner());
  }

  private static String describe(Definition definition) {
    return switch (definition.kind()) {
      case TRIGGER -> "the condition of trigger \"" + definition.trigger().name() + "\"";
      case POLICY_USING, POLICY_CHECK -> "a policy";
      case CHECK, DOMAIN_CHECK -> "a check constraint";
      case DOMAIN_DEFAULT, PARAMETER_DEFAULT -> "a default";
      case QUERY -> "the query";
      case INDEXED -> "an index expression";
      default -> "the expression of a column";
    };
  }

  /// A job keeps only the message of its error, so that holds the remedy too.
  private SqlException refusal(String cause, String remedy) {
    return Authorizer.refusal(
        "a job cannot run another role's code as \"%s\": %s. %s"
            .formatted(user.user(), cause, remedy));
  }
}
