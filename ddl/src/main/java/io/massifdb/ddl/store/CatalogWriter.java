package io.massifdb.ddl.store;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.codec.DescriptorCodec;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.PredefinedRole;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.privilege.Ownership;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Writes a change of the catalog into a transaction.
final class CatalogWriter {
  private CatalogWriter() {}

  /// Queues for removal the data that the change leaves without a descriptor.
  static void noteDropped(Transaction transaction, CatalogSnapshot before, CatalogSnapshot after) {
    for (byte[] prefix : DroppedKeys.prefixesBetween(before, after)) {
      transaction.writes().put(DroppedKeys.of(prefix), new byte[0], null);
    }
  }

  /// Writes the changed descriptors, the log entry and the next version.
  ///
  /// @param before the newest catalog
  /// @param lockedAt when the transaction read that version; it cannot commit if a later one exists
  /// @param read the ids of the objects that its DDL read
  static CatalogCommit write(
      Transaction transaction,
      CatalogSnapshot before,
      CatalogSnapshot changed,
      Timestamp lockedAt,
      Set<Long> read) {
    boolean usesPredefinedRole = read.stream().anyMatch(PredefinedRole::hasId);
    CatalogSnapshot after =
        withOwnerIds(
            before,
            versioned(before, usesPredefinedRole ? changed.withPredefinedRoles(read) : changed));
    transaction.writes().put(CatalogKeys.VERSION, CatalogKeys.longBytes(after.version()), lockedAt);
    List<KeyValue> writes = new ArrayList<>();
    SortedSet<Long> onlyRead = new TreeSet<>(read);
    for (DescriptorChange change : after.changesSince(before)) {
      Descriptor descriptor = change.after();
      writes.add(
          new KeyValue(
              CatalogKeys.of(change.descriptor()),
              descriptor == null ? null : DescriptorCodec.encode(descriptor)));
      onlyRead.remove(change.id());
    }
    // Skip the objects that the transaction created and dropped again.
    onlyRead.removeIf(id -> !exists(id, changed));
    List<Key> keys = writes.stream().map(KeyValue::key).toList();
    CatalogLog.stored(new CatalogLog.Entry(after.version(), keys, List.copyOf(onlyRead)))
        .ifPresent(writes::add);
    for (KeyValue write : writes) {
      byte[] value = write.value();
      if (value == null) {
        transaction.writes().delete(write.key(), null);
      } else {
        transaction.writes().put(write.key(), value, null);
      }
    }
    return new CatalogCommit(before, after, writes);
  }

  /// Refers to the owner of each changed object by id, which also converts older descriptors.
  private static CatalogSnapshot withOwnerIds(CatalogSnapshot before, CatalogSnapshot changed) {
    CatalogSnapshot after = changed;
    for (DescriptorChange change : changed.changesSince(before)) {
      Descriptor object = change.after();
      if (object != null) {
        after =
            after.with(
                new DescriptorChange(object, Ownership.replaced(object, it -> it.byId(changed))));
      }
    }
    return after;
  }

  private static boolean exists(long id, CatalogSnapshot catalog) {
    return catalog.relation(id).isPresent()
        || catalog.schema(id).isPresent()
        || catalog.database(id).isPresent()
        || catalog.role(id).isPresent();
  }

  /// Raises the version of each changed object, and of each table whose referencing keys changed.
  private static CatalogSnapshot versioned(CatalogSnapshot before, CatalogSnapshot changed) {
    CatalogSnapshot after = changed.withVersion(before.version() + 1);
    for (DescriptorChange change : changed.changesSince(before)) {
      after = raised(after, change.before(), change.after());
      for (long parent : parentsOfChangedKeys(change)) {
        after = raised(after, before.table(parent).orElse(null), after.table(parent).orElse(null));
      }
    }
    return after;
  }

  private static CatalogSnapshot raised(
      CatalogSnapshot catalog, @Nullable Descriptor old, @Nullable Descriptor now) {
    return old == null || now == null || now.version() > old.version()
        ? catalog
        : catalog.with(new DescriptorChange(old, now.withVersion(old.version() + 1)));
  }

  private static List<Long> parentsOfChangedKeys(DescriptorChange change) {
    List<ForeignKey> old = foreignKeys(change.before());
    List<ForeignKey> now = foreignKeys(change.after());
    List<Long> parents = new ArrayList<>();
    for (List<ForeignKey> keys : List.of(old, now)) {
      for (ForeignKey key : keys) {
        if (!(old.contains(key) && now.contains(key))) {
          parents.add(key.referencedTableId());
        }
      }
    }
    return parents;
  }

  private static List<ForeignKey> foreignKeys(@Nullable Descriptor descriptor) {
    return descriptor instanceof TableDescriptor table ? table.foreignKeys() : List.of();
  }
}
