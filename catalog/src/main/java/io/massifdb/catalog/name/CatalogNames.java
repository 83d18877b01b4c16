package io.massifdb.catalog.name;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Resolves the names of relations and types in a statement. An unqualified name is looked up along
/// the search path. A name may begin with the session's own database. `pg_temp` is the session's
/// temporary schema.
public final class CatalogNames {
  /// How SQL names the temporary schema of the session.
  public static final String TEMPORARY = "pg_temp";

  private CatalogNames() {}

  public static String temporarySchema(long number) {
    return SchemaDescriptor.TEMPORARY_PREFIX + number;
  }

  public static boolean isTemporary(String schemaName) {
    return schemaName.startsWith(SchemaDescriptor.TEMPORARY_PREFIX);
  }

  public static boolean isTemporary(long relationId, CatalogSnapshot catalog) {
    return catalog
        .relation(relationId)
        .flatMap(it -> catalog.schema(it.schemaId()))
        .filter(it -> isTemporary(it.name()))
        .isPresent();
  }

  /// Whether the schema holds the temporary tables of another session. A search path holds no
  /// temporary schema but its session's own.
  public static boolean isForeignTemporary(String schemaName, List<String> searchPath) {
    return isTemporary(schemaName) && !searchPath.contains(schemaName);
  }

  /// Whether the name is the alias `pg_temp`.
  public static boolean meansTemporary(String given) {
    return given.equals(TEMPORARY);
  }

  /// Resolves `pg_temp` to the session's temporary schema; other names are unchanged.
  public static String schema(String given, List<String> searchPath) {
    return meansTemporary(given)
        ? searchPath.stream().filter(CatalogNames::isTemporary).findFirst().orElse(given)
        : given;
  }

  /// The path with `pg_catalog`, which comes right after the temporary tables unless it is named.
  public static List<String> withImplicit(List<String> searchPath) {
    if (searchPath.contains(SystemSchemas.PG_CATALOG)) {
      return searchPath;
    }
    List<String> path = new ArrayList<>(searchPath);
    boolean temporary = !path.isEmpty() && isTemporary(path.getFirst());
    path.add(temporary ? 1 : 0, SystemSchemas.PG_CATALOG);
    return path;
  }

  /// The relation, a type among them, that a name of one to three parts or an id reference means.
  ///
  /// @throws SqlException as [#withoutDatabase]
  public static Optional<Relation> relation(
      List<String> parts, CatalogSnapshot catalog, long databaseId, List<String> searchPath) {
    return new SearchOrder(catalog, databaseId, searchPath).find(parts, _ -> true);
  }

  /// The name, with its schema if that was given.
  ///
  /// @throws SqlException 0A000 when it belongs to another database, 42601 for more than three
  ///   parts
  public static List<String> withoutDatabase(
      List<String> parts, CatalogSnapshot catalog, long databaseId) {
    if (parts.size() < 3) {
      return parts;
    }
    if (parts.size() > 3) {
      throw new SqlException(
          SqlState.SYNTAX_ERROR,
          "improper qualified name (too many dotted names): " + String.join(".", parts));
    }
    boolean own =
        catalog.database(databaseId).filter(it -> it.name().equals(parts.getFirst())).isPresent();
    if (!own) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "cross-database references are not implemented: \"" + String.join(".", parts) + "\"");
    }
    return parts.subList(1, 3);
  }
}
