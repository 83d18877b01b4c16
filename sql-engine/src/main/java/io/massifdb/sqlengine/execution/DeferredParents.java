package io.massifdb.sqlengine.execution;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.reference.KeyEvents;
import io.massifdb.execution.reference.ParentKeys;
import io.massifdb.execution.write.row.ForeignKeyChecker;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.planner.dml.References;
import io.massifdb.planner.plan.ReferenceCheck;
import io.massifdb.sqlengine.transaction.DeferredReferences;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.TransactionLocks;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.Transaction;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Finds and locks the parent rows of a deferred foreign key when it is checked at READ COMMITTED.
/// Parents are read by key, so the child table is searched only for references without a parent.
public record DeferredParents(
    KvTransaction kv,
    TransactionLocks locks,
    DeferredReferences deferredReferences,
    CatalogSnapshot catalog,
    EvaluationContext evaluation) {
  /// Whether keys of this foreign key still need their check.
  public boolean isPending(ForeignKey key) {
    boolean[] pending = {false};
    for (KeyEvents keys : deferredReferences.keys().groups()) {
      if (keys.keyOid() == key.oid()) {
        var _ = lock(keys);
        narrow(keys, _ -> pending[0] = true);
      }
    }
    return pending[0];
  }

  /// Locks the referenced table, and the partitions that [#narrow] reads. Returns false if the
  /// transaction has moved to a newer catalog.
  boolean lock(KeyEvents keys) {
    ForeignKey key =
        catalog.tableOfForeignKey(keys.keyOid()).stream()
            .flatMap(it -> it.foreignKeys().stream())
            .filter(it -> it.oid() == keys.keyOid())
            .findFirst()
            .orElse(null);
    if (key == null) {
      return true;
    }
    Set<Long> partitions = new LinkedHashSet<>();
    ReferenceCheck check = checkByKey(keys);
    if (check != null && check.partitions() != null) {
      keys.forEach(rows ->
          partitions.addAll(ParentKeys.partitions(check, rows, _ -> false, evaluation).keySet()));
    }
    return locks.lockReferenced(key.referencedTableId(), partitions, true);
  }

  private @Nullable ReferenceCheck checkByKey(KeyEvents keys) {
    return keys.kind() == KeyEvents.Kind.MISSING
            && kv.open().isolation() == IsolationLevel.READ_COMMITTED
        ? checkOf(keys)
        : null;
  }

  /// Passes on the keys for which no parent row was found and locked, if there are any.
  void narrow(KeyEvents keys, Consumer<KeyEvents> unsettled) {
    ReferenceCheck check = checkByKey(keys);
    if (check == null) {
      unsettled.accept(keys);
      return;
    }
    TableDescriptor child = catalog.tableOfForeignKey(keys.keyOid()).orElseThrow();
    String schema = catalog.schema(child.schemaId()).orElseThrow().name();
    Supplier<SqlException> gone = ForeignKeyChecker.parentGone(schema, child.name(), check);
    Transaction open = kv.open();
    DataAccess data = DataAccess.of(open);
    boolean[] isUnlocked = {false};
    try (KeyEvents orphans =
        keys.withoutParent(
            check,
            evaluation,
            (parents, missing) -> {
              data.writes().requirePresent(parents, missing);
              isUnlocked[0] |= open.checks().failIfGone(parents.keys(), gone);
            })) {
      if (isUnlocked[0]) {
        deferredReferences.unlocked().addCopy(keys);
      }
      if (!orphans.isEmpty()) {
        unsettled.accept(orphans);
      }
    }
  }

  /// Passes on those of the [DeferredReferences#unlocked] keys whose parent another transaction has
  /// removed, if there are any.
  void narrowToGone(KeyEvents keys, Consumer<KeyEvents> unsettled) {
    ReferenceCheck check = checkOf(keys);
    if (check == null) {
      return;
    }
    try (KeyEvents orphans =
        keys.withoutParent(
            check,
            evaluation,
            (parents, missing) -> {
              List<Boolean> present = kv.open().checks().forgetGone(parents.keys());
              IntStream.range(0, present.size()).filter(i -> !present.get(i)).forEach(missing);
            })) {
      if (!orphans.isEmpty()) {
        unsettled.accept(orphans);
      }
    }
  }

  private @Nullable ReferenceCheck checkOf(KeyEvents keys) {
    return catalog
        .tableOfForeignKey(keys.keyOid())
        .flatMap(child ->
            child.foreignKeys().stream()
                .filter(
                    it -> it.oid() == keys.keyOid() && KeyMatch.fits(keys, child, it.columnIds()))
                .findFirst())
        .flatMap(key -> References.ofValues(key, keys.types(), catalog))
        .orElse(null);
  }
}
