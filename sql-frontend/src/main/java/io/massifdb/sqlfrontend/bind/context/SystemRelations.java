package io.massifdb.sqlfrontend.bind.context;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.name.SearchOrder;
import io.massifdb.sqlfrontend.algebra.SystemRelation;
import java.util.List;
import java.util.Optional;

/// Tells the binder which system tables exist. The module `system-catalog` implements it.
public interface SystemRelations {
  Optional<SystemRelation> relation(String schema, String name);

  /// Returns the schemas to search for a relation. The position of `pg_catalog` depends on whether
  /// its table of that name yields to users' relations.
  default List<String> schemas(List<String> name, SearchOrder order) {
    return relation(SystemSchemas.PG_CATALOG, name.getLast())
            .filter(SystemRelation::yields)
            .isPresent()
        ? order.schemasForAddedName(name, SearchOrder::isRelation)
        : order.schemas(name);
  }
}
