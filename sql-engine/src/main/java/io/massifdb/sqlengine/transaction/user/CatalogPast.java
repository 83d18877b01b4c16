package io.massifdb.sqlengine.transaction.user;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.privilege.PastRead;
import io.massifdb.ddl.store.CatalogKeys;
import io.massifdb.sqlengine.state.history.History;
import io.massifdb.sqlengine.transaction.PastSnapshot;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.systemcatalog.dependency.PolicyTranslation;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The history of the catalog, from the time that a session's transaction reads up to the present.
public final class CatalogPast implements PastRead.Source {
  private final SessionTransaction transaction;
  private final History history;
  private final Map<Long, CatalogSnapshot> beforeDrops = new HashMap<>();

  public CatalogPast(SessionTransaction transaction, History history) {
    this.transaction = transaction;
    this.history = history;
    transaction.onEnd(_ -> beforeDrops.clear());
  }

  /// Whether the transaction reads at a past timestamp.
  public boolean isRead() {
    return transaction.readsPast();
  }

  /// The role whose statement has the clause behind a table; null if the session has chosen the
  /// time for its whole transaction.
  @Nullable String chooser() {
    PastSnapshot aside = transaction.aside();
    return aside == null ? null : aside.role();
  }

  @Override
  public CatalogSnapshot then() {
    return transaction.catalog();
  }

  @Override
  public CatalogSnapshot beforeDropOf(Relation relation) {
    return beforeDrops.computeIfAbsent(
        relation.id(),
        _ ->
            history
                .lastWrite(CatalogKeys.of(relation), transaction.open().readTimestamp())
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
