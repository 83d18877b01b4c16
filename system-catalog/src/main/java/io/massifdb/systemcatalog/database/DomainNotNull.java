package io.massifdb.systemcatalog.database;

import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.name.CatalogTypes;
import java.util.ArrayList;
import java.util.List;

/// The NOT NULL of a domain: from version 18 on, a row of `pg_constraint` that belongs to no table.
public record DomainNotNull(long oid, TypeDescriptor type, String name) {
  public static List<DomainNotNull> of(List<? extends Relation> owners, DatabaseView database) {
    List<DomainNotNull> constraints = new ArrayList<>();
    for (Relation owner : owners) {
      if (owner instanceof TypeDescriptor type
          && database.postgresVersion().listsLaterConstraints()) {
        long oid = SyntheticOids.of(type.id(), SyntheticOids.NUMBER_MAX);
        CatalogTypes.ownNotNull(type, database.catalog())
            .ifPresent(name -> constraints.add(new DomainNotNull(oid, type, name)));
      }
    }
    return constraints;
  }
}
