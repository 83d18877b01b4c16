package io.massifdb.catalog.name;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Decides in which schemas a name is looked up, and in which order. Every kind of object asks
/// here, whether the catalog stores it or it is built in.
///
/// @param path the schemas that exist and that the role may use. The session's temporary schema
///   stands where `search_path` names it, or else first. `pg_catalog` may be left implicit.
public record SearchOrder(CatalogSnapshot catalog, long databaseId, List<String> path) {
  /// The schemas to search for a relation or a type: the one that the name gives, or the path.
  public List<String> schemas(List<String> name) {
    List<String> parts = CatalogNames.withoutDatabase(name, catalog, databaseId);
    return parts.size() == 1
        ? CatalogNames.withImplicit(path)
        : List.of(CatalogNames.schema(parts.getFirst(), path));
  }

  /// The schemas to search for any other object. Only a qualified name finds a temporary one.
  public List<String> schemasWithoutTemporary(List<String> name) {
    return Each.filter(schemas(name), it -> name.size() > 1 || !CatalogNames.isTemporary(it));
  }

  /// Returns the schemas to search for a view that PostgreSQL has only with an extension, so that
  /// its name is free for users there. An implicit `pg_catalog` comes after their permanent
  /// schemas, unless the user's relation has an owner whom other roles need not trust.
  public List<String> schemasForExtensionView(List<String> name) {
    if (name.size() > 1
        || relation(name).filter(it -> !mayHideBuiltIn(it)).isPresent()
        || path.contains(SystemSchemas.PG_CATALOG)) {
      return schemas(name);
    }
    int place = Math.min(1, path.size());
    while (place < path.size() && !CatalogNames.isTemporary(path.get(place))) {
      place++;
    }
    List<String> schemas = new ArrayList<>(path);
    schemas.add(place, SystemSchemas.PG_CATALOG);
    return schemas;
  }

  /// Restricted because a view runs its owner's code as the role that uses it.
  private boolean mayHideBuiltIn(Relation own) {
    return own.owner().role(catalog).map(RoleDescriptor::superuser).orElse(true);
  }

  public static <T> Optional<T> first(List<String> schemas, Function<String, Optional<T>> lookUp) {
    for (String schema : schemas) {
      Optional<T> found = lookUp.apply(schema);
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  /// The user's table, view, sequence or composite type that a name or an id reference means.
  public Optional<Relation> relation(List<String> name) {
    return find(name, SearchOrder::isRelation);
  }

  /// Whether `pg_class` lists it. Other types neither are relations nor hide them.
  public static boolean isRelation(Relation found) {
    return !(found instanceof TypeDescriptor type)
        || (!type.isDomain() && type.type().row() != null);
  }

  /// The user's type, or the table or view whose row type a name or an id reference means.
  public Optional<Relation> type(List<String> name) {
    return find(name, SearchOrder::isType);
  }

  private static boolean isType(Relation found) {
    return found instanceof TypeDescriptor || found instanceof TableDescriptor;
  }

  /// As [#type], for a name that `pg_catalog` has too: only the schemas before it count.
  Optional<Relation> typeBeforeSystem(String name, boolean mayBeTemporary) {
    List<String> all =
        mayBeTemporary ? schemas(List.of(name)) : schemasWithoutTemporary(List.of(name));
    return first(
        all.subList(0, all.indexOf(SystemSchemas.PG_CATALOG)),
        schema -> catalog.relation(databaseId, schema, name).filter(SearchOrder::isType));
  }

  Optional<Relation> find(List<String> name, Predicate<Relation> wanted) {
    String last = name.getLast();
    return StoredText.isReference(last)
        ? catalog.relation(StoredText.objectId(last)).filter(wanted)
        : first(schemas(name), schema -> catalog.relation(databaseId, schema, last).filter(wanted));
  }

  /// Whether a user's object found on the path shadows a built-in one of the same name. It also
  /// does in the same schema, and if the path lacks the extension's schema.
  ///
  /// @param owner the built-in object's extension; null for `pg_catalog`
  public boolean hides(long schemaId, @Nullable Extension owner) {
    String home =
        owner == null
            ? SystemSchemas.PG_CATALOG
            : new CatalogExtensions(catalog, databaseId).schema(owner);
    return home == null || precedes(schemaId, home, CatalogNames.withImplicit(path));
  }

  private boolean precedes(long schemaId, String other, List<String> schemas) {
    int place = schemas.indexOf(other);
    return place < 0 || schemas.indexOf(catalog.schema(schemaId).orElseThrow().name()) <= place;
  }

  /// The user's schema that qualifies the name. Whoever writes such a name needs USAGE on it.
  public Optional<SchemaDescriptor> qualifier(List<String> name) {
    return name.size() == 1
        ? Optional.empty()
        : catalog.schema(databaseId, schemas(name).getFirst());
  }

  /// @throws SqlException 42501 unless the role may use the schema that qualifies the name
  public void requireUsage(List<String> name, Rights role) {
    qualifier(name).ifPresent(schema -> requireUsage(schema, role));
  }

  public void requireUsage(SchemaDescriptor schema, Rights role) {

    if (!role.isUnrestricted()
        && (CatalogNames.isForeignTemporary(schema.name(), path) || !role.mayUse(schema))) {
      throw Rights.denied("schema", schema.name());
    }
  }
}
