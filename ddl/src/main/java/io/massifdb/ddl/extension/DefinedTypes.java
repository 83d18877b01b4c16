package io.massifdb.ddl.extension;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.InstalledExtension;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.name.CatalogExtensions;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.cascade.TypeDrops;
import io.massifdb.ddl.definition.Dependents;
import io.massifdb.ddl.type.Domains;
import io.massifdb.ddl.type.TypeDefinitions;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.function.tablefunc.TableFunctions;
import io.massifdb.expression.text.Quoting;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.TypeChange;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The domains and composite types of extensions. They are ordinary types, and belong to their
/// extension by their name in its schema. So they come, move and go only with it.
public final class DefinedTypes {
  private static final String EARTH =
      """
      AS pg_catalog.cube
        CONSTRAINT not_point CHECK (pg_catalog.cube_is_point(VALUE))
        CONSTRAINT not_3d CHECK (pg_catalog.cube_dim(VALUE) <= 3)
        CONSTRAINT on_surface CHECK (pg_catalog.abs(
          pg_catalog.cube_distance(VALUE, '(0)'::pg_catalog.cube) / pg_catalog.earth()
            - '1'::pg_catalog.float8) < '1e-06'::pg_catalog.float8)
      """;

  private DefinedTypes() {}

  private static CatalogExtensions extensions(DdlContext context) {
    return new CatalogExtensions(context.catalog(), context.databaseId());
  }

  /// The ids of those of all installed extensions.
  static Set<Long> ids(DdlContext context) {
    return Stream.of(Extension.values())
        .flatMap(it -> extensions(context).definedTypes(it).stream())
        .map(TypeDescriptor::id)
        .collect(Collectors.toSet());
  }

  /// Defines the types of an extension that has just been installed.
  static SchemaChange create(Extension extension, DdlContext context) {
    SchemaChange change = SchemaChange.of(context.catalog());
    for (String name : extension.definedTypes()) {
      String schema = requireNonNull(extensions(context).schema(extension));
      String sql = definition(Quoting.identifier(schema) + "." + name);
      DdlContext next = unrestricted(context.with(change.catalog()));
      change =
          change.then(
              switch (((Ddl.DefineType) SqlParser.parseOne(sql).statement()).change()) {
                case TypeChange.CreateDomain it -> Domains.create(it, next);
                case TypeChange.CreateComposite it -> TypeDefinitions.createComposite(it, next);
                default -> throw new AssertionError(sql);
              });
    }
    for (TypeDescriptor type : extensions(context.with(change.catalog())).definedTypes(extension)) {
      change =
          change.then(
              TypeDefinitions.store(
                  type,
                  type.name(),
                  type.schemaId(),
                  Owner.named(context.user()),
                  context.with(change.catalog())));
    }
    return change;
  }

  /// As in PostgreSQL, installing an extension needs no privilege on its schema. A trusted user
  /// without a role has them all.
  private static DdlContext unrestricted(DdlContext context) {
    return new DdlContext(
        context.catalog(),
        context.databaseId(),
        /* user= */ "",
        context.sessionUser(),
        context.searchPath(),
        context.newId(),
        context.values(),
        context.temporaryName(),
        /* temporary= */ false,
        /* trusted= */ true);
  }

  private static String definition(String name) {
    if (name.endsWith(".earth")) {
      return "CREATE DOMAIN " + name + " " + EARTH;
    }
    int categories = Integer.parseInt(name.substring(name.lastIndexOf('_') + 1));
    return TableFunctions.rowOfTexts(categories).fields().stream()
        .map(it -> it.name() + " pg_catalog.text")
        .collect(Collectors.joining(", ", "CREATE TYPE " + name + " AS (", ")"));
  }

  static SchemaChange move(Extension extension, long schemaId, DdlContext context) {
    SchemaChange change = SchemaChange.of(context.catalog());
    for (TypeDescriptor type : extensions(context).definedTypes(extension)) {
      if (type.schemaId() != schemaId) {
        DdlContext next = context.with(change.catalog());
        TypeDefinitions.requireFree(schemaId, type.name(), next);
        change =
            change.then(TypeDefinitions.store(type, type.name(), schemaId, type.owner(), next));
      }
    }
    return change;
  }

  static CatalogSnapshot drop(Extension extension, boolean cascade, DdlContext context) {
    CatalogSnapshot catalog = context.catalog();
    for (TypeDescriptor type : extensions(context).definedTypes(extension)) {
      try {
        catalog = TypeDrops.withoutType(type, cascade, context.with(catalog)).catalog();
      } catch (SqlException e) {
        throw !cascade && e.state().equals(SqlState.DEPENDENT_OBJECTS_STILL_EXIST)
            ? Dependents.refusal(
                "extension " + extension.sqlName(),
                Objects.toString(e.detail(), "").lines().toList())
            : e;
      }
    }
    return catalog;
  }

  /// Refuses a statement that drops, renames or moves such a type, or changes its definition.
  public static void requireKept(CatalogSnapshot after, DdlContext context) {
    for (InstalledExtension each : extensions(context).installations().extensions()) {
      String owner = "extension " + each.extension().sqlName();
      for (TypeDescriptor type : extensions(context).definedTypes(each.extension())) {
        if (!(after.relation(type.id()).orElse(null) instanceof TypeDescriptor now)) {
          throw new SqlException(
                  SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
                  "cannot drop type " + type.name() + " because " + owner + " requires it")
              .withHint("You can drop " + owner + " instead.");
        }
        if (now.schemaId() != type.schemaId()
            || !now.name().equals(type.name())
            || !Objects.equals(now.type().user(), type.type().user())) {
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "changing type " + type.name() + " of " + owner + " is not supported");
        }
      }
    }
  }
}
