package io.massifdb.sqlengine.state.localreads;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.txnlayer.mirror.MirroredIndex;
import java.util.Collection;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The indexes that may be mirrored, by the node's newest catalog. Thread-safe.
///
/// Only public indexes are listed, because index builds and bulk loads fill the others outside of
/// sessions' transactions. So does the upkeep of a vector index. Any change of a table's descriptor
/// gives it new, empty slots.
final class MirrorDirectory {
  private final Supplier<CatalogSnapshot> newest;
  private final ReentrantLock updating = new ReentrantLock();
  private volatile Listing listing = new Listing(CatalogSnapshot.empty(), new TreeMap<>());

  /// @param slots by the start of their spans; never changed
  private record Listing(CatalogSnapshot catalog, NavigableMap<Key, MirrorSlot> slots) {}

  MirrorDirectory(Supplier<CatalogSnapshot> newest) {
    this.newest = newest;
  }

  @Nullable MirrorSlot slotOf(Key key) {
    Map.Entry<Key, MirrorSlot> entry = current().slots().floorEntry(key);
    return entry != null && entry.getValue().index.span().contains(key) ? entry.getValue() : null;
  }

  Collection<MirrorSlot> slots() {
    return current().slots().values();
  }

  boolean lists(MirrorSlot slot) {
    return slot.equals(slotOf(slot.index.span().start()));
  }

  private Listing current() {
    Listing known = listing;
    return known.catalog().version() == newest.get().version() ? known : updated();
  }

  private Listing updated() {
    updating.lock();
    try {
      Listing known = listing;
      CatalogSnapshot catalog = newest.get();
      NavigableMap<Key, MirrorSlot> slots = new TreeMap<>(known.slots());
      for (DescriptorChange change : catalog.changesSince(known.catalog())) {
        if (Objects.equals(change.before(), change.after())) {
          continue;
        }
        if (change.before() instanceof TableDescriptor old && old.readsLocally()) {
          slots.values().removeIf(slot -> slot.index.tableId() == old.id());
        }
        if (change.after() instanceof TableDescriptor table && table.readsLocally()) {
          add(table, table.primary(), slots);
          table.publicIndexes().stream()
              .filter(index -> !index.isForVectors())
              .forEach(index -> add(table, index, slots));
        }
      }
      Listing next = new Listing(catalog, slots);
      listing = next;
      return next;
    } finally {
      updating.unlock();
    }
  }

  private static void add(
      TableDescriptor table, IndexDescriptor index, Map<Key, MirrorSlot> slots) {
    KeySpan span = table.storageId().span(index.id());
    slots.put(span.start(), new MirrorSlot(new MirroredIndex(table.id(), span), table.name()));
  }
}
