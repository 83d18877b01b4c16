package io.massifdb.systemcatalog.database;

import io.massifdb.catalog.descriptor.Declarations;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;

/// An index that users see, with its table. (The index of a hidden primary key is not one.)
public record TableIndex(TableDescriptor table, IndexDescriptor index) {
  public boolean isPrimary() {
    return table.primaryKey().filter(key -> key.id() == index.id()).isPresent();
  }

  /// Whether the index backs a PRIMARY KEY or UNIQUE constraint.
  public boolean isConstraint() {
    return isPrimary() || index.constraint();
  }

  public Declarations.OfIndex declared() {
    return table.declarations().index(index);
  }
}
