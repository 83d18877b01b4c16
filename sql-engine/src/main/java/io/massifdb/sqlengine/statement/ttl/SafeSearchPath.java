package io.massifdb.sqlengine.statement.ttl;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.ddl.Names;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlengine.transaction.context.SearchPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// The search path for code that the server runs in a role's name without being asked. A role that
/// can put a function or a table on that path could make the code use it, and so gain the rights.
final class SafeSearchPath {
  private SafeSearchPath() {}

  /// Keeps those schemas of the owner's usual path in which only roles with the owner's rights may
  /// create objects, and have created routines.
  static String of(String usual, TableDescriptor table, Rights owner) {
    CatalogSnapshot catalog = owner.catalog();
    List<Rights> others =
        catalog.roles().stream()
            .filter(it -> it.id() >= SystemSchemas.FIRST_USER_OID)
            .map(it -> owner.ofRole(it.name()))
            .filter(it -> !it.owns(table.owner()))
            .toList();
    Set<String> otherNames = Set.copyOf(Each.map(others, Rights::user));
    List<String> path = new ArrayList<>(List.of(SystemSchemas.PG_CATALOG));
    for (String name : SearchPath.parse(usual)) {
      catalog
          .schema(table.databaseId(), name.equals("$user") ? owner.user() : name)
          .filter(schema ->
              !Each.any(others, it -> it.may("create", schema) || it.owns(it.owner(schema))))
          .filter(schema ->
              !Each.any(
                  catalog.routinesIn(schema.id()),
                  it -> otherNames.contains(it.owner().name(catalog))))
          .ifPresent(it -> path.add(Names.quoted(it.name())));
    }
    path.add(CatalogNames.TEMPORARY);
    return String.join(", ", path);
  }
}
