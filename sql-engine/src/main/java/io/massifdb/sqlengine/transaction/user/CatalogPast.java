package io.massifdb.sqlengine.transaction.user;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.privilege.PastRead;
import io.massifdb.ddl.store.CatalogKeys;
import io.massifdb.sqlengine.state.history.History;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.CatalogView;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.PastSnapshot;
import io.massifdb.systemcatalog.dependency.PolicyTranslation;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The history of the catalog, from the time that a session's transaction reads up to the present.
public final class CatalogPast implements PastRead.Source {
  private final KvTransaction kv;
  private final CatalogView catalogView;
  private final History history;
  private final Map<Long, CatalogSnapshot> beforeDrops = new HashMap<>();

  public CatalogPast(
      BlockStatus status, KvTransaction kv, CatalogView catalogView, History history) {
    this.kv = kv;
    this.catalogView = catalogView;
    this.history = history;
    status.onEnd(_ -> beforeDrops.clear());
  }

  /// Whether the transaction reads at a past timestamp.
  public boolean isRead() {
    return kv.readsPast();
  }

  /// The role whose statement has the clause behind a table; null if the session has chosen the
  /// time for its whole transaction.
  @Nullable String chooser() {
    PastSnapshot aside = kv.aside();
    return aside == null ? null : aside.role();
  }

  @Override
  public CatalogSnapshot then() {
    return catalogView.catalog();
  }

  @Override
  public boolean isRecent() {
    return kv.readsRecentPast();
  }

  @Override
  public CatalogSnapshot beforeDropOf(Relation relation) {
    return beforeDrops.computeIfAbsent(
        relation.id(),
        _ ->
            history
                .lastWrite(CatalogKeys.of(relation), kv.open().readTimestamp())
                .map(change -> history.catalogAt(change.at()))
                .orElseGet(this::then));
  }

  @Override
  public Optional<String> translated(Definition condition, CatalogSnapshot holder) {
    return new PolicyTranslation(holder, then()).of(condition);
  }

  @Override
  public boolean maySeeUser(Definition condition, CatalogSnapshot holder) {
    return PolicyTranslation.maySeeUser(condition, holder);
  }
}
