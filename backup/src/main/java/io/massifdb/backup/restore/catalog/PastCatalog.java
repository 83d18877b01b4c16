package io.massifdb.backup.restore.catalog;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ClusterDescriptor;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Policy;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.RowSecurity;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableReplication;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.catalog.privilege.Ownership;
import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Some databases as they were at a past moment, but with today's roles, owners, privileges and
/// policies. So a restore from the history undoes no REVOKE. An object that was dropped since has
/// the rights that it had last.
public final class PastCatalog {
  private final CatalogSnapshot then;
  private final CatalogSnapshot today;
  private final Map<Long, List<Descriptor>> versions;
  private final PastPolicies policies;
  private final Map<Long, List<String>> remarks = new TreeMap<>();
  private CatalogSnapshot governed = CatalogSnapshot.empty();

  /// @param objects the descriptors of the databases and of all in them, as of the moment
  /// @param versions the later versions of those objects by id, oldest first
  public PastCatalog(
      CatalogSnapshot then,
      CatalogSnapshot today,
      List<Descriptor> objects,
      Map<Long, List<Descriptor>> versions,
      PastPolicies policies) {
    this.policies = policies;
    this.then = then;
    this.today = today;
    this.versions = versions;
    today.roles().forEach(it -> governed = governed.with(it));
    then.roles().forEach(it -> addDroppedRole(it.id()));
    for (Descriptor old : objects) {
      Descriptor result = governed(Ownership.replaced(old, it -> it.byId(then)));
      governed = governed.with(new DescriptorChange(null, Ownership.replaced(result, this::known)));
    }
  }

  /// The descriptors of these databases, and of the schemas and relations in them.
  public static List<Descriptor> objectsOf(Set<Long> databaseIds, CatalogSnapshot catalog) {
    List<Descriptor> objects = new ArrayList<>();
    for (long id : databaseIds) {
      objects.add(catalog.database(id).orElseThrow());
      for (SchemaDescriptor schema : catalog.schemas(id)) {
        objects.add(schema);
        objects.addAll(catalog.relationsIn(schema.id()));
        objects.addAll(catalog.routinesIn(schema.id()));
      }
    }
    return objects;
  }

  public CatalogSnapshot catalog() {
    return governed;
  }

  /// Warns of the rights that the selected objects had at the moment and do not get back.
  public List<String> remarks(Selection selection) {
    return selection.chosen().relations().stream()
        .flatMap(it -> remarks.getOrDefault(it.id(), List.of()).stream())
        .toList();
  }

  /// The table as it is today, or as it was last if it has been dropped since the moment.
  public Optional<TableDescriptor> latest(long tableId) {
    List<Descriptor> later = versions.getOrDefault(tableId, List.of());
    return today
        .table(tableId)
        .or(() ->
            !later.isEmpty() && later.getLast() instanceof TableDescriptor last
                ? Optional.of(last)
                : then.table(tableId));
  }

  private Owner known(Owner owner) {
    if (owner.roleId() != 0) {
      addDroppedRole(owner.roleId());
    }
    return owner;
  }

  /// A restore looks owners up by name, so a dropped role must not share its name with a new one.
  private void addDroppedRole(long id) {
    if (governed.role(id).isEmpty()) {
      String name = then.role(id).map(RoleDescriptor::name).orElse("role");
      while (governed.role(name).isPresent()) {
        name += "_" + id;
      }
      governed = governed.with(RoleDescriptor.plain(id, name));
    }
  }

  private Descriptor governed(Descriptor old) {
    List<Descriptor> later = versions.getOrDefault(old.id(), List.of());
    if (later.isEmpty()) {
      return old instanceof TableDescriptor table
              && !table.properties().security().policies().isEmpty()
          ? security(table, table).on(table)
          : old;
    }
    return switch (later.getLast()) {
      case DatabaseDescriptor last -> governed((DatabaseDescriptor) old, last);
      case SchemaDescriptor last ->
          ((SchemaDescriptor) old).withOwner(last.owner()).withPrivileges(last.privileges());
      case TableDescriptor last -> governed((TableDescriptor) old, last);
      case SequenceDescriptor last ->
          ((SequenceDescriptor) old).withOwner(last.owner()).withPrivileges(last.privileges());
      case TypeDescriptor last ->
          ((TypeDescriptor) ((TypeDescriptor) old).ownedBy(last.owner()))
              .withPrivileges(last.privileges());
      case RoutineDescriptor last -> governed((RoutineDescriptor) old, last);
      case RoleDescriptor _, ClusterDescriptor _ -> old;
    };
  }

  private DatabaseDescriptor governed(DatabaseDescriptor old, DatabaseDescriptor last) {
    return old.withOwner(last.owner())
        .withPrivileges(last.privileges())
        .withLanguages(last.languages())
        .withDefaultPrivileges(
            Each.filter(
                last.defaultPrivileges(),
                it -> it.schemaId() == 0 || then.schema(it.schemaId()).isPresent()));
  }

  private RoutineDescriptor governed(RoutineDescriptor old, RoutineDescriptor last) {
    boolean lendsFormerRights = old.options().securityDefiner() && isRedefined(old, last);
    return old.withOwner(last.owner())
        .withPrivileges(
            lendsFormerRights ? narrowed(old, last.privileges(), _ -> false) : last.privileges());
  }

  private static boolean isRedefined(RoutineDescriptor old, RoutineDescriptor last) {
    return old.schemaId() != last.schemaId()
        || !old.body().source().equals(last.body().source())
        || !old.options().equals(last.options());
  }

  private TableDescriptor governed(TableDescriptor old, TableDescriptor last) {
    List<Privilege> privileges =
        Each.filter(
            last.properties().privileges(), it -> it.columnId() == 0 || has(old, it.columnId()));
    // The privileges of its later schema would not guard the copy.
    if (old.schemaId() != last.schemaId() || !Objects.equals(old.viewSql(), last.viewSql())) {
      privileges = narrowed(old, privileges, _ -> false);
    } else if (!showsNoMoreThan(old, last)) {
      // A grant that was made after a column or a partition had gone does not extend to it.
      privileges =
          narrowed(
              old,
              privileges,
              it -> it.columnId() != 0 || old.properties().privileges().contains(it));
    }
    return old.withOwner(last.owner())
        .withProperties(
            old.properties().withPrivileges(privileges).withSecurity(security(old, last)));
  }

  private static boolean showsNoMoreThan(TableDescriptor old, TableDescriptor last) {
    return Each.all(old.visibleColumns(), it -> has(last, it.id()))
        && Set.copyOf(last.inheritance().childIds()).containsAll(old.inheritance().childIds())
        && Set.copyOf(last.partitioning().partitions())
            .containsAll(old.partitioning().partitions());
  }

  private static boolean has(TableDescriptor table, int columnId) {
    return table.findColumn(columnId).filter(it -> it.state().isPublic()).isPresent();
  }

  private List<Privilege> narrowed(
      Relation old, List<Privilege> privileges, Predicate<Privilege> stays) {
    List<Privilege> kept =
        Each.filter(privileges, stays.or(it -> it.roleId() == Privilege.REVOKED_FROM_OWNER));
    if (kept.size() < privileges.size()) {
      remark(
          old,
          "privileges on %s are left out: it has been changed or moved since"
              .formatted(Selection.describe(old, then)));
    }
    return kept;
  }

  /// Without a restrictive policy the permissive ones would admit more rows, so they go with it.
  private RowSecurity security(TableDescriptor old, TableDescriptor last) {
    RowSecurity security = last.properties().security();
    List<Policy> dropped =
        Each.filter(
            old.properties().security().policies(), it -> ReturningPolicies.lacks(last, it));
    List<Policy> cascaded =
        Each.filter(dropped, it -> !it.permissive() && hasLostWhatItNeeds(it, old, last));
    List<Policy> kept = new ArrayList<>();
    boolean closed = false;
    for (Policy policy : security.policies()) {
      Policy usable = fits(policy, last) ? policies.translated(policy, last) : null;
      if (usable != null) {
        kept.add(usable);
      }
      closed |= usable == null && !policy.permissive();
    }
    for (Policy policy : cascaded) {
      Policy usable = policies.ofMoment(policy, old);
      if (usable != null) {
        kept.add(usable);
      }
      closed |= usable == null;
    }
    if (closed) {
      kept.clear();
    }
    String table = Selection.describe(old, then);
    for (Policy policy : security.policies()) {
      if (!Each.any(kept, it -> it.id() == policy.id())) {
        remark(
            old,
            "policy \"%s\" of %s is left out: the policies need objects or names that differ from those of that time"
                .formatted(policy.name(), table));
      }
    }
    for (Policy policy : dropped) {
      if (!Each.any(kept, it -> it.id() == policy.id())) {
        remark(
            old,
            "policy \"%s\" of %s is left out: it was dropped since"
                .formatted(policy.name(), table));
      }
    }
    return new RowSecurity(security.options(), kept);
  }

  /// Whether CASCADE may have dropped the policy, so that nobody has decided to show more rows.
  private boolean hasLostWhatItNeeds(Policy policy, TableDescriptor old, TableDescriptor last) {
    for (Definition condition : Definition.of(old, policy)) {
      for (StoredText.Reference needed : condition.references()) {
        Relation now =
            needed.objectId() == old.id() ? last : today.relation(needed.objectId()).orElse(null);
        if (now == null
            || (needed.columnId() != 0
                && now instanceof TableDescriptor table
                && !has(table, needed.columnId()))) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean fits(Policy policy, TableDescriptor last) {
    return Definition.of(last, policy).stream()
        .flatMap(it -> it.references().stream())
        .allMatch(it ->
            it.columnId() == 0
                ? then.relation(it.objectId()).isPresent()
                : then.table(it.objectId()).filter(table -> has(table, it.columnId())).isPresent());
  }

  private void remark(Relation relation, String text) {
    remarks.computeIfAbsent(relation.id(), _ -> new ArrayList<>()).add(text);
  }

  /// Whether today's privileges alone decide who may read the relation's past. Policies, views and
  /// SECURITY DEFINER routines would decide by former rows, and former code must not run with the
  /// rights of a later owner.
  public boolean isGuardedByPrivileges(Relation relation) {
    Relation old = then.relation(relation.id()).orElseThrow();
    Relation now = today.relation(relation.id()).orElse(null);
    if (now == null
        || now.schemaId() != old.schemaId()
        || !now.owner().byId(today).equals(old.owner().byId(then))) {
      return false;
    }
    return switch (old) {
      case TableDescriptor table ->
          now instanceof TableDescriptor last
              && table.viewSql() == null
              && showsNoMoreThan(table, last)
              && !last.properties().security().has(RowSecurity.Option.ENABLED);
      case RoutineDescriptor routine -> !routine.options().securityDefiner();
      case SequenceDescriptor _, TypeDescriptor _ -> true;
    };
  }

  /// Finds a relation through which a copy could show roles what they may not see today: a policy
  /// that decides by other relations as they were, or a former definition that others build on.
  public Optional<Relation> formerAccessRule() {
    return governed.relations().stream()
        .filter(it -> !Selection.isTemporary(it.schemaId(), governed))
        .filter(this::isFormerAccessRule)
        .findFirst();
  }

  private boolean isFormerAccessRule(Relation old) {
    Descriptor last = versions.getOrDefault(old.id(), List.of(old)).getLast();
    if (old instanceof RoutineDescriptor routine) {
      return isRedefined(routine, (RoutineDescriptor) last)
          && Each.any(governed.dependentRelations(old.id()), PastCatalog::lendsRights);
    }
    if (!(old instanceof TableDescriptor table)) {
      return false;
    }
    if (!Objects.equals(table.viewSql(), ((TableDescriptor) last).viewSql())) {
      return Each.any(governed.dependentRelations(old.id()), PastCatalog::lendsRights);
    }
    boolean isBarrier = table.properties().security().has(RowSecurity.Option.SECURITY_BARRIER);
    Set<Long> read =
        Definition.of(table).stream()
            .filter(it -> it.isOfPolicy() || isBarrier)
            .flatMap(it -> it.references().stream())
            .map(StoredText.Reference::objectId)
            .filter(id ->
                id != old.id() && !(governed.relation(id).orElse(null) instanceof TypeDescriptor))
            .collect(Collectors.toSet());
    return read.size() > (isBarrier ? 1 : 0);
  }

  private static boolean lendsRights(Relation relation) {
    return relation instanceof RoutineDescriptor routine
        ? routine.options().securityDefiner()
        : relation instanceof TableDescriptor table && table.viewSql() != null;
  }

  /// The ids that RESTART IDENTITY has given the sequence of a serial or identity column since.
  public List<Long> successorsOf(SequenceDescriptor sequence) {
    return versions.getOrDefault(sequence.ownerTableId(), List.of()).stream()
        .flatMap(it -> ((TableDescriptor) it).findColumn(sequence.ownerColumnId()).stream())
        .map(ColumnDescriptor::ownedSequenceId)
        .filter(id -> id != 0 && then.relation(id).isEmpty())
        .distinct()
        .toList();
  }

  /// The publications that listed the table last, as far as they fit its columns of the moment.
  public TableDescriptor withLastPublications(TableDescriptor table) {
    List<Descriptor> later = versions.getOrDefault(table.id(), List.of(table));
    TableReplication own = table.properties().replication();
    List<TableReplication.Membership> memberships =
        Each.filter(
            ((TableDescriptor) later.getLast()).properties().replication().memberships(),
            it ->
                Each.all(it.columnIds(), id -> has(table, id))
                    && Each.all(
                        StoredText.ownColumns(Objects.requireNonNullElse(it.filterSql(), "")),
                        id -> has(table, id)));
    return table.withProperties(
        table
            .properties()
            .withReplication(new TableReplication(own.identity(), own.indexName(), memberships)));
  }
}
