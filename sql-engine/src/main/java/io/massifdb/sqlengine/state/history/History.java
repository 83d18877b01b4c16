package io.massifdb.sqlengine.state.history;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.cluster.holds.Holds;
import io.massifdb.ddl.store.CatalogKeys;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.kvapi.Change;
import io.massifdb.kvapi.ChangePage;
import io.massifdb.kvapi.ChangeQuery;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.changes.ChangeReader;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A node's entry point for reading past data. Thread-safe.
public final class History {
  /// Every DDL commit writes it.
  public static final KeySpan CATALOG_VERSION = KeySpan.of(CatalogKeys.VERSION);

  private static final Duration PAGE_BUDGET = Duration.ofSeconds(10);

  private final NodeId self;
  private final TransactionCoordinator transactions;
  private final CatalogStore catalog;
  private final Holds holds;
  private final ChangeReader changes;

  public History(
      NodeId self,
      TransactionCoordinator transactions,
      CatalogStore catalog,
      Holds holds,
      ChangeReader changes) {
    this.self = self;
    this.transactions = transactions;
    this.catalog = catalog;
    this.holds = holds;
    this.changes = changes;
  }

  public ChangeReader changes() {
    return changes;
  }

  public Holds holds() {
    return holds;
  }

  /// Returns a transaction that reads at exactly this timestamp. It needs no commit or rollback,
  /// and does not prevent garbage collection: take a hold for that.
  ///
  /// @throws IllegalArgumentException if the timestamp is in the future
  public Transaction readAt(Timestamp at) {
    Timestamp now = transactions.now();
    if (at.isAfter(now)) {
      throw new IllegalArgumentException("timestamp " + at + " lies in the future");
    }
    return transactions.borrow(new TransactionHeader(new TransactionId(now), null, self, at));
  }

  public CatalogSnapshot catalogAt(Timestamp at) {
    return catalog.read(readAt(at));
  }

  /// The last version that wrote a value to the key after a time, even if it was deleted later.
  public Optional<Change> lastWrite(Key key, Timestamp after) {
    List<Change> last = new ArrayList<>(1);
    changes()
        .forEach(
            ChangeQuery.all(KeySpan.of(key), after, changes().now()),
            PAGE_BUDGET,
            change -> {
              if (change.value() != null
                  && (last.isEmpty() || change.at().isAfter(last.getFirst().at()))) {
                last.clear();
                last.add(change);
              }
            });
    return last.stream().findFirst();
  }

  /// Whether anything was committed in the span after a time.
  public boolean hasChanged(KeySpan span, Timestamp after) {
    ChangeQuery query = ChangeQuery.all(span, after, changes().now());
    ChangePage page = changes().page(query, null, PAGE_BUDGET);
    while (page.changes().isEmpty() && page.resume() != null) {
      page = changes().page(query, page.resume(), PAGE_BUDGET);
    }
    return !page.changes().isEmpty();
  }
}
