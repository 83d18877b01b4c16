package io.massifdb.sqlengine.transaction;

import io.massifdb.ddl.definition.TypeUses;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.expression.type.NewerLabels;
import java.util.Optional;

/// Looks up enum labels in the newest catalog.
record NewestLabels(CatalogStore store) implements NewerLabels {
  @Override
  public Optional<String> find(int enumOid, long place) {
    return known(enumOid, place)
        .or(() -> {
          store.refresh();
          return known(enumOid, place);
        });
  }

  private Optional<String> known(int enumOid, long place) {
    return store
        .latest()
        .relation(enumOid)
        .flatMap(it -> TypeUses.enumsIn(it).findFirst())
        .flatMap(it -> it.findLabel(place));
  }
}
