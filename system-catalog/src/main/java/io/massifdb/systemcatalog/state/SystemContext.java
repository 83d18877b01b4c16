package io.massifdb.systemcatalog.state;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.privilege.Rights;
import java.util.List;

/// The session and catalog for which a system table computes its rows.
///
/// @param rights the user's current privileges, even if the catalog is historical
/// @param searchPath the existing schemas of the session's search_path, in order, without the
///   implicit pg_catalog
public record SystemContext(
    CatalogSnapshot catalog,
    long databaseId,
    String currentUser,
    List<String> searchPath,
    SystemState state,
    Rights rights) {
  public SystemContext {
    searchPath = List.copyOf(searchPath);
  }

  public SystemContext(
      CatalogSnapshot catalog,
      long databaseId,
      String currentUser,
      List<String> searchPath,
      SystemState state) {
    this(
        catalog,
        databaseId,
        currentUser,
        searchPath,
        state,
        Rights.of(catalog, currentUser, false).in(databaseId));
  }
}
