package io.massifdb.sqlfrontend.bind.context;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.name.SearchOrder;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.StoredRows;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The environment in which a statement's names are resolved.
///
/// @param searchPath schemas in the order of the session's search_path, `$user` already replaced;
///   pg_catalog comes first unless it is named
/// @param parameterTypes the types that the client gave for `$1`, `$2` …; null where it left the
///   choice to us; may be shorter than the number of parameters
/// @param user whose policies apply; null where none do, as in a definition
/// @param stored rows that the caller will hand to the executor
/// @param variables of the routine in which the statement stands
/// @param author who needs USAGE on the schemas that the text names; null for the server's own text
public record BindContext(
    CatalogSnapshot catalog,
    long databaseId,
    List<String> searchPath,
    SystemRelations systemTables,
    List<@Nullable SqlType> parameterTypes,
    @Nullable StoredRows stored,
    Variables variables,
    @Nullable Rights user,
    @Nullable Rights author,
    PastMoments past) {

  // Not compact: other modules would not see the nullness of its parameters.
  public BindContext(
      CatalogSnapshot catalog,
      long databaseId,
      List<String> searchPath,
      SystemRelations systemTables,
      List<@Nullable SqlType> parameterTypes,
      @Nullable StoredRows stored,
      Variables variables,
      @Nullable Rights user,
      @Nullable Rights author,
      PastMoments past) {
    this.catalog = catalog;
    this.databaseId = databaseId;
    this.searchPath = List.copyOf(searchPath);
    this.systemTables = systemTables;
    this.parameterTypes = Collections.unmodifiableList(new ArrayList<>(parameterTypes));
    this.stored = stored;
    this.user = user;
    this.author = author;
    this.variables = variables;
    this.past = past;
  }

  public BindContext withVariables(Variables names) {
    return new BindContext(
        catalog,
        databaseId,
        searchPath,
        systemTables,
        parameterTypes,
        stored,
        names,
        user,
        author,
        past);
  }

  public static BindContext of(
      CatalogSnapshot catalog, long databaseId, List<String> searchPath, SystemRelations system) {
    return new BindContext(
        catalog,
        databaseId,
        searchPath,
        system,
        List.of(),
        null,
        Variables.NONE,
        null,
        null,
        PastMoments.NONE);
  }

  public static BindContext of(CatalogSnapshot catalog, long databaseId, SystemRelations system) {
    return of(catalog, databaseId, List.of(SystemSchemas.PUBLIC), system);
  }

  public BindContext withParameterTypes(List<@Nullable SqlType> types) {
    return new BindContext(
        catalog,
        databaseId,
        searchPath,
        systemTables,
        types,
        stored,
        variables,
        user,
        author,
        past);
  }

  public BindContext withAuthor(Rights role) {
    return new BindContext(
        catalog,
        databaseId,
        searchPath,
        systemTables,
        parameterTypes,
        stored,
        variables,
        user,
        role,
        past);
  }

  public SearchOrder order() {
    return new SearchOrder(catalog, databaseId, searchPath);
  }
}
