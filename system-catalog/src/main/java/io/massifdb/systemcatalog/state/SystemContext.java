package io.massifdb.systemcatalog.state;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.privilege.Rights;
import java.util.List;

/// For whom a system table gives its rows.
///
/// @param rights what the current user may do today, also if the catalog is of the past
/// @param searchPath the schemas of the session's search_path that exist, in order, without the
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
