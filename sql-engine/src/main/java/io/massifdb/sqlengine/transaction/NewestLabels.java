package io.massifdb.sqlengine.transaction;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.ddl.definition.TypeUses;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.expression.type.EnumType;
import io.massifdb.expression.type.NewerLabels;
import java.util.Optional;

/// Looks up enum labels in the newest catalog, and in the one that the transaction has changed.
record NewestLabels(CatalogStore store, TransactionSchema schema) implements NewerLabels {
  @Override
  public Optional<String> find(int enumOid, long place) {
    return known(enumOid, place)
        .or(() -> {
          store.refresh();
          return known(enumOid, place);
        });
  }

  @Override
  public boolean isUncommitted(int enumOid, long place) {
    CatalogSnapshot before = schema.catalogBefore();
    return before != null
        && type(before, enumOid).filter(it -> it.findLabel(place).isEmpty()).isPresent();
  }

  private Optional<String> known(int enumOid, long place) {
    return type(store.latest(), enumOid).flatMap(it -> it.findLabel(place));
  }

  private static Optional<EnumType> type(CatalogSnapshot catalog, int enumOid) {
    return catalog.relation(enumOid).flatMap(it -> TypeUses.enumsIn(it).findFirst());
  }
}
