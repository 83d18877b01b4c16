package io.massifdb.catalog.name;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.DefinedCollation;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collation.BuiltInCollations;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Looks up collations. Users' collations of the same name in different schemas have the same
/// rules, so only the name of a built-in one needs a schema to tell what it means.
public record CatalogCollations(CatalogSnapshot catalog, long databaseId) {
  /// A user-defined collation and its schema.
  public record Found(SchemaDescriptor schema, DefinedCollation defined) {
    /// Falls back to the schema's owner if the collation's owner was dropped.
    public Owner owner(CatalogSnapshot catalog) {
      return catalog
          .role(defined.ownerId())
          .map(it -> Owner.ofRole(it.id()))
          .orElse(schema.owner());
    }
  }

  public List<Found> all() {
    List<Found> all = new ArrayList<>();
    for (SchemaDescriptor schema : catalog.schemas(databaseId)) {
      schema.collations().forEach(defined -> all.add(new Found(schema, defined)));
    }
    return all;
  }

  public Optional<Found> defined(String name) {
    return namesakes(name).stream().findFirst();
  }

  /// Prefers the given schema if several have the name.
  public Optional<Found> defined(String name, long schemaId) {
    return namesakes(name).stream()
        .filter(it -> it.schema().id() == schemaId)
        .findFirst()
        .or(() -> defined(name));
  }

  public List<Found> namesakes(String name) {
    return all().stream().filter(it -> it.defined().name().equals(name)).toList();
  }

  /// 42501 if only schemas that the role may not use have a collation of this name.
  public void requireUsable(String name, Rights role) {
    List<Found> namesakes = namesakes(name);
    if (!namesakes.isEmpty()
        && BuiltInCollations.find(name) == null
        && !Each.any(namesakes, it -> role.mayUse(it.schema()))) {
      throw Rights.denied("schema", namesakes.getFirst().schema().name());
    }
  }

  /// 42704 if the name has a schema, and only other schemas have such a collation.
  public void requireInItsSchema(Collation written) {
    String schema = written.qualifier();
    if (!schema.isEmpty()
        && !CatalogNames.meansTemporary(schema)
        && BuiltInCollations.find(written.name()) == null
        && !BuiltInCollations.isByCodePoints(written.name())
        && !Each.any(namesakes(written.name()), it -> it.schema().name().equals(schema))) {
      throw new SqlException(
          SqlState.UNDEFINED_OBJECT,
          "collation \"%s.%s\" for encoding \"UTF8\" does not exist"
              .formatted(schema, written.name()));
    }
  }

  /// The collation that a written name means under a search path; 42704 when there is none.
  public Collation resolve(Collation written, List<String> searchPath) {
    String name = written.name();
    Optional<Found> own = defined(name);
    if (own.isEmpty() || BuiltInCollations.find(name) == null) {
      return resolveStored(written);
    }
    List<String> parts =
        written.qualifier().isEmpty() ? List.of(name) : List.of(written.qualifier(), name);
    boolean ownComesFirst =
        new SearchOrder(catalog, databaseId, searchPath)
            .schemasWithoutTemporary(parts).stream()
                .takeWhile(schema -> !schema.equals(SystemSchemas.PG_CATALOG))
                .anyMatch(
                    schema -> Each.any(namesakes(name), it -> it.schema().name().equals(schema)));
    return ownComesFirst
        ? own.get().defined().collation()
        : Objects.requireNonNull(BuiltInCollations.find(name));
  }

  /// As [#resolve], for a stored definition. Its name means a user's collation if there is one,
  /// unless it has the schema `pg_catalog`.
  public Collation resolveStored(Collation written) {
    String name = written.name();
    boolean ofSystem =
        BuiltInCollations.isByCodePoints(name)
            || (written.qualifier().equals(SystemSchemas.PG_CATALOG)
                && BuiltInCollations.find(name) != null);
    Collation found =
        defined(name)
            .filter(_ -> !ofSystem)
            .map(it -> it.defined().collation())
            .orElseGet(() -> BuiltInCollations.find(name));
    if (found == null) {
      throw new SqlException(
          SqlState.UNDEFINED_OBJECT,
          "collation \"" + name + "\" for encoding \"UTF8\" does not exist");
    }
    return found;
  }

  /// Whether it is a built-in collation whose name a user's collation with other rules has too.
  public boolean isHiddenBuiltIn(Collation collation) {
    return defined(collation.name())
        .filter(it -> !haveSameRules(it.defined().collation(), collation))
        .isPresent();
  }

  /// Whether both order and equate strings alike under one version of ICU.
  public static boolean haveSameRules(Collation first, Collation second) {
    return first.locale().equals(second.locale())
        && first.deterministic() == second.deterministic();
  }

  /// Returns the `pg_collation.oid` of the type's ICU collation, or else `otherwise`.
  public long oid(SqlType type, long otherwise) {
    return oid(type, 0, otherwise);
  }

  /// Prefers a collation defined in the given schema.
  public long oid(SqlType type, long schemaId, long otherwise) {
    Collation collation = type.collation();
    if (collation == null) {
      return otherwise;
    }
    BuiltInCollations.Entry builtIn = BuiltInCollations.icu(collation.name());
    return defined(collation.name(), schemaId)
        .filter(_ -> !isHiddenBuiltIn(collation))
        .map(it -> it.defined().id())
        .orElse(builtIn == null ? otherwise : builtIn.oid());
  }

  /// The type of a column, a field or a domain that is declared with COLLATE.
  SqlType declared(SqlType type, Collation written, List<String> searchPath) {
    Collation collation = resolve(written, searchPath);
    if (collation.isByCodePoints() && type.collation() == null && isString(type)) {
      return type;
    }
    requireCollatable(type);
    SqlType collated = type.withCollation(collation).plain();
    if (type.user() != null && !collated.equals(type)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "a collation other than that of domain " + type.displayName() + " is not supported");
    }
    return collated;
  }

  /// Whether the type takes COLLATE in PostgreSQL. Here some of these take only "C" and its like.
  public static boolean isString(SqlType type) {
    return type.isCollatable()
        || (type.isArray() ? type.elementType() : type).kind().category() == 'S';
  }

  public static void requireCollatable(SqlType type) {
    if (!type.isCollatable()) {
      throw new SqlException(
          isString(type) ? SqlState.FEATURE_NOT_SUPPORTED : SqlState.DATATYPE_MISMATCH,
          "collations are not supported by type " + type.displayName());
    }
  }
}
