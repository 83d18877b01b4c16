package io.massifdb.sqlengine.statement.ddl;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogReads;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.ClusterDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.partition.PartitionScheme;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.definition.TypeUses;
import io.massifdb.ddl.store.ChangedTables;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlengine.statement.ddl.rows.ColumnBackfill;
import io.massifdb.sqlengine.transaction.TransactionLocks;
import io.massifdb.sqlengine.transaction.TransactionSchema;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.ExtensionChange;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.TypeChange;
import io.massifdb.sqllocks.lock.LockMode;
import io.massifdb.sqllocks.lock.LockName;
import io.massifdb.sqllocks.lock.LockRequest;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Collects the locks of one DDL statement from what it names, changes and looks up.
///
/// New and temporary objects need no locks, since no other transaction can see them.
final class DdlLocks {
  private static final LockName ROLES = LockName.name(0, "");

  private final Statement statement;
  private final DdlHandler handler;
  private final DdlContext context;
  private final TransactionSchema schema;
  private final TransactionLocks locks;
  private final CatalogSnapshot committed;
  private final boolean concurrent;
  private final @Nullable LockMode mode;
  private final Map<LockName, LockMode> objects = new LinkedHashMap<>();
  private final Set<LockRequest> others = new LinkedHashSet<>();
  private final Set<LockRequest> names = new LinkedHashSet<>();
  private final CatalogReads writes = new CatalogReads();
  private boolean brief;

  DdlLocks(
      Statement statement,
      DdlHandler handler,
      boolean concurrent,
      DdlContext context,
      TransactionSchema schema,
      TransactionLocks locks) {
    this.statement = statement;
    this.handler = handler;
    this.context = context;
    this.schema = schema;
    this.locks = locks;
    this.committed = schema.committed();
    this.concurrent = concurrent;
    this.mode = concurrent ? LockMode.SHARE_UPDATE_EXCLUSIVE : handler.lockMode;
  }

  /// Adds locks on the named relations that the user owns. Only an owner may queue, since even a
  /// waiting request blocks others.
  DdlLocks named() {
    for (SqlIdentifier name : handler.targets) {
      context
          .findRelation(name)
          .or(() -> context.findIndex(name).map(DdlContext.FoundIndex::table))
          .filter(it -> context.rights().owns(it.owner()))
          .ifPresent(this::addNamed);
    }
    return this;
  }

  /// DROP of a partition locks its parent first, as the parent's users do.
  private void addNamed(Relation relation) {
    if (statement instanceof Ddl.Drop drop
        && drop.kind() == Ddl.ObjectKind.TABLE
        && relation instanceof TableDescriptor table
        && table.partitioning().boundingId() != 0) {
      add(table.partitioning().boundingId(), mode);
    }
    add(relation.id(), mode);
  }

  DdlLocks changing(SchemaChange change) {
    CatalogSnapshot before = context.catalog();
    CatalogSnapshot after = change.catalog();
    for (DescriptorChange each : after.changesSince(before)) {
      // A database is dropped only when it has no sessions.
      if (!(each.before() instanceof Relation old)
          || after.database(old.databaseId()).isPresent()) {
        changing(each, after);
      }
    }
    if (handler.addsMembers) {
      others.add(ROLES.in(LockMode.EXCLUSIVE));
    }
    ColumnBackfill.tables(change).forEach(this::rewriting);
    if (!(onlyValidates(statement) || detachesConcurrently())) {
      change.checks().forEach(it -> addTree(it.tableId(), LockMode.SHARE));
    }
    return this;
  }

  /// Whether the statement only validates constraints, which all writers already enforce.
  static boolean onlyValidates(Statement statement) {
    return statement instanceof Ddl.Alter it
        && Each.all(it.actions(), Ddl.AlterAction.ValidateConstraint.class::isInstance);
  }

  private void changing(DescriptorChange change, CatalogSnapshot after) {
    writes.addWrite(change);
    if (change.before() instanceof RoleDescriptor role && role.superuser()) {
      // The check that one superuser remains relies on the other superusers.
      others.add(ROLES.in(LockMode.EXCLUSIVE));
    }
    if (change.before() != null) {
      add(change.id(), modeOf(change));
      define(change.id());
    }
    TableDescriptor old = change.before() instanceof TableDescriptor it ? it : null;
    TableDescriptor table = change.after() instanceof TableDescriptor it ? it : null;
    if (old != null && table != null && old.primary().id() != table.primary().id()) {
      rewriting(old.id());
    }
    Map<Long, Long> oldKeys = referenced(context.catalog(), old);
    Map<Long, Long> keys = referenced(after, table);
    keys.forEach((key, parent) -> {
      // Older transactions still enforce the copied keys of a detaching partition through its
      // parent.
      if (!oldKeys.containsKey(key) && !detachesConcurrently()) {
        addTree(change.id(), LockMode.SHARE_ROW_EXCLUSIVE);
        addTree(parent, LockMode.SHARE_ROW_EXCLUSIVE);
      }
    });
    if (old != null) {
      old.foreignKeys().stream()
          .filter(it ->
              !keys.containsKey(it.oid())
                  || (table != null
                      && Each.any(
                          table.foreignKeys(),
                          now -> now.oid() == it.oid() && now.enforced() != it.enforced())))
          .forEach(it -> {
            // For the parent, a key that becomes enforced is like a new one.
            boolean begins = keys.containsKey(it.oid()) && !it.enforced();
            addTree(old.id(), LockMode.ACCESS_EXCLUSIVE);
            addTree(
                it.referencedTableId(),
                begins ? LockMode.SHARE_ROW_EXCLUSIVE : LockMode.ACCESS_EXCLUSIVE);
          });
    }
    if (old != null && table != null && !concurrent) {
      rerouting(old, table);
    }
    if (old != null
        && table != null
        && detachesConcurrently()
        && old.isPartition()
        && !table.isPartition()) {
      // Only a writer that refers to these rows waits, and either it or the DETACH has to fail.
      PartitionTree.subtree(after, table).stream()
          .filter(it -> !it.isPartitioned() && isShared(it.id()))
          .forEach(it -> others.add(LockName.partitions(it.id()).in(LockMode.ACCESS_EXCLUSIVE)));
    }
    TypeUses.enumsIn(change.after())
        .filter(it -> isShared(it.oid()))
        .forEach(it -> others.add(LockName.object(it.oid()).in(LockMode.ACCESS_SHARE)));
  }

  private boolean detachesConcurrently() {
    return concurrent && statement instanceof Ddl.Alter;
  }

  /// Returns the referenced table of each foreign key by the key's oid, including keys that a
  /// partition inherits.
  private static Map<Long, Long> referenced(
      CatalogSnapshot catalog, @Nullable TableDescriptor table) {
    Map<Long, Long> keys = new TreeMap<>();
    if (table != null) {
      PartitionTree.foreignKeys(catalog, table)
          .forEach(it -> keys.put(it.oid(), it.referencedTableId()));
    }
    return keys;
  }

  /// Locks the tables whose bounds change.
  private void rerouting(TableDescriptor old, TableDescriptor table) {
    if (old.partitioning().boundingId() != table.partitioning().boundingId()) {
      addTree(old.id(), LockMode.ACCESS_EXCLUSIVE);
    }
    if (old.isPartitioned()
        && !old.partitioning().partitions().equals(table.partitioning().partitions())) {
      PartitionScheme scheme = PartitionScheme.of(old);
      if (scheme.defaultPartition() != PartitionScheme.NONE) {
        addTree(
            scheme.partitions().get(scheme.defaultPartition()).tableId(),
            LockMode.ACCESS_EXCLUSIVE);
      }
    }
  }

  private @Nullable LockMode modeOf(DescriptorChange change) {
    Descriptor old = requireNonNull(change.before());
    Descriptor now = change.after();
    if (now == null || !now.name().equals(old.name())) {
      return LockMode.ACCESS_EXCLUSIVE;
    }
    return switch (old) {
      // The parent of a foreign key only gets a new version, and its lock follows from the key.
      case TableDescriptor it
          when it.withVersion(0).equals(((TableDescriptor) now).withVersion(0)) ->
          null;
      case TableDescriptor it ->
          ChangedTables.hasSameRows(it, (TableDescriptor) now) ? mode : LockMode.ACCESS_EXCLUSIVE;
      // Other DDL copies a type into its columns, and must not miss a new label.
      case TypeDescriptor _ when statement instanceof Ddl.DefineType(TypeChange.AddLabel _) ->
          LockMode.ACCESS_EXCLUSIVE;
      case Relation _ -> mode;
      case DatabaseDescriptor it ->
          concernsOtherDdl(it, (DatabaseDescriptor) now) ? LockMode.ACCESS_EXCLUSIVE : null;
      case SchemaDescriptor _, RoleDescriptor _, ClusterDescriptor _ -> null;
    };
  }

  /// Whether casts, publications, event triggers or extensions changed. They have no locks of their
  /// own, since the database's descriptor holds them.
  private boolean concernsOtherDdl(DatabaseDescriptor old, DatabaseDescriptor now) {
    return !(statement instanceof Ddl.DefineExtension(ExtensionChange.Create _))
        && !(old.casts().equals(now.casts())
            && old.publications().equals(now.publications())
            && old.eventTriggers().equals(now.eventTriggers())
            && old.installations().equals(now.installations()));
  }

  /// Locks tables whose rows move to new indexes later in the statement, as those of TRUNCATE do
  /// after its triggers.
  DdlLocks emptying(List<TableDescriptor> tables) {
    tables.forEach(it -> {
      rewriting(it.id());
      define(it.id());
    });
    return this;
  }

  /// Keeps other writers out of these tables and their partitions.
  DdlLocks freezing(List<Long> tableIds) {
    tableIds.forEach(id -> addTree(id, LockMode.SHARE_ROW_EXCLUSIVE));
    return this;
  }

  /// Adds the lock that a job keeps after the statement's stronger lock is released.
  DdlLocks forJobs(List<SchemaChange.NewIndex> indexes) {
    indexes.stream()
        .filter(it -> isShared(it.tableId()))
        .forEach(
            it -> others.add(LockName.object(it.tableId()).in(LockMode.SHARE_UPDATE_EXCLUSIVE)));
    return this;
  }

  /// Declares whether the statement commits at once and can be run again. It then claims its names
  /// only to wait for a transaction that holds one. The commit's validation catches a race.
  DdlLocks brief(boolean isBrief) {
    brief = isBrief;
    return this;
  }

  /// Adds a weak lock on all that the statement relies on.
  DdlLocks reading() {
    writes.forEachName((scope, name) -> {
      if (scope == 0 || (isShared(scope) && !CatalogNames.isTemporary(name))) {
        (brief ? names : others).add(LockName.name(scope, name).in(LockMode.EXCLUSIVE));
      }
    });
    Stream.concat(schema.takeRecentReads().stream(), writes.objects().stream())
        .filter(this::isShared)
        .map(LockName::object)
        .filter(it -> !objects.containsKey(it))
        .forEach(it -> others.add(it.in(LockMode.ACCESS_SHARE)));
    return this;
  }

  void take() {
    locks.lockForDdl(
        Stream.concat(
                objects.entrySet().stream().map(it -> it.getKey().in(it.getValue())),
                others.stream())
            .toList());
    if (!names.isEmpty() && !locks.owner().areFree(Each.map(names, LockRequest::name))) {
      locks.lockForDdl(List.copyOf(names));
    }
  }

  /// PostgreSQL also takes SHARE, to rebuild the indexes. That decides whether a later request for
  /// SHARE with NOWAIT passes the waiters.
  private void rewriting(long tableId) {
    add(tableId, LockMode.ACCESS_EXCLUSIVE);
    if (isShared(tableId)) {
      others.add(LockName.object(tableId).in(LockMode.SHARE));
    }
  }

  private void define(long id) {
    if (isShared(id) || id == ClusterDescriptor.ID) {
      others.add(LockName.definition(id).in(LockMode.EXCLUSIVE));
    }
  }

  private void addTree(long id, LockMode wanted) {
    context
        .catalog()
        .table(id)
        .ifPresent(root ->
            PartitionTree.subtree(context.catalog(), root).forEach(it -> add(it.id(), wanted)));
  }

  private void add(long id, @Nullable LockMode wanted) {
    if (wanted != null && isShared(id)) {
      objects.merge(LockName.object(id), wanted, LockMode::with);
    }
  }

  private boolean isShared(long id) {
    return committed
        .schema(committed.relation(id).map(Relation::schemaId).orElse(id))
        .map(it -> !CatalogNames.isTemporary(it.name()))
        .orElseGet(() -> committed.database(id).isPresent() || committed.role(id).isPresent());
  }
}
