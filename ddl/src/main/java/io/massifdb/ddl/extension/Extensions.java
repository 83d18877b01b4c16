package io.massifdb.ddl.extension;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.Installations;
import io.massifdb.catalog.descriptor.InstalledExtension;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.name.CatalogExtensions;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.cascade.Cascades;
import io.massifdb.ddl.cascade.CompositeCascades;
import io.massifdb.ddl.grant.DefaultGrants;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.ExtensionChange;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Implements CREATE, ALTER, DROP and COMMENT ON EXTENSION. All extensions are trusted in
/// PostgreSQL's sense: any role with CREATE on the database may install one, and then owns it.
public final class Extensions {
  private Extensions() {}

  public static SchemaChange define(ExtensionChange change, DdlContext context) {
    return switch (change) {
      case ExtensionChange.Create it -> create(it, context);
      case ExtensionChange.Update it -> update(it, context);
      case ExtensionChange.Move it -> move(it, context);
      case ExtensionChange.Drop it -> drop(it, context);
      case ExtensionChange.CreateConfiguration it -> SearchObjects.create(it, context);
      case ExtensionChange.CreateDictionary it -> SearchObjects.create(it, context);
      case ExtensionChange.AlterSearchObject it -> SearchObjects.alter(it, context);
      case ExtensionChange.DropSearchObjects it -> SearchObjects.drop(it, context);
    };
  }

  static SchemaChange store(Installations installations, DdlContext context) {
    return SchemaChange.of(
        context.catalog().with(context.database().withInstallations(installations)));
  }

  private static SchemaChange install(InstalledExtension extension, DdlContext context) {
    return store(context.database().installations().with(extension), context);
  }

  private static SchemaChange create(ExtensionChange.Create create, DdlContext context) {
    Extension extension = create.extension();
    boolean lenient = extension.isAlwaysAccepted();
    if (extension == Extension.PLPGSQL
        || context.database().installations().find(extension) != null) {
      String text = "extension \"" + extension.sqlName() + "\" already exists";
      if (create.ifNotExists() || lenient) {
        return SchemaChange.nothing(context.catalog(), "42710", text + ", skipping");
      }
      throw new SqlException(SqlState.DUPLICATE_OBJECT, text);
    }
    if (extension.isPermanent()) {
      return list(create, context);
    }
    if (lenient && !context.rights().may("create", context.database())) {
      return unchanged("CREATE", extension, context);
    }
    if (!context.rights().may("create", context.database())) {
      throw new SqlException(
              SqlState.INSUFFICIENT_PRIVILEGE,
              "permission denied to create extension \"" + extension.sqlName() + "\"")
          .withHint("Must have CREATE privilege on current database to create this extension.");
    }
    requireVersion(extension, create.version());
    String schema = create.schema();
    if (schema == null) {
      schema =
          context
              .currentSchema()
              .orElseThrow(() ->
                  new SqlException(
                      SqlState.INVALID_SCHEMA_NAME, "no schema has been selected to create in"));
    }
    InstalledExtension installed =
        new InstalledExtension(
            extension, schemaId(schema, extension, context), extension.comment(), context.userId());
    SchemaChange change = withRequired(create, context);
    change =
        change.then(
            install(DefaultGrants.applied(installed, context), context.with(change.catalog())));
    return change.then(DefinedTypes.create(extension, context.with(change.catalog())));
  }

  private static SchemaChange withRequired(ExtensionChange.Create create, DdlContext context) {
    SchemaChange change = SchemaChange.of(context.catalog());
    for (Extension required : create.extension().required()) {
      if (context.database().installations().find(required) != null) {
        continue;
      }
      String name = "required extension \"" + required.sqlName() + "\"";
      if (!create.cascade()) {
        throw new SqlException(SqlState.UNDEFINED_OBJECT, name + " is not installed")
            .withHint("Use CREATE EXTENSION ... CASCADE to install required extensions too.");
      }
      ExtensionChange.Create first =
          new ExtensionChange.Create(required, false, create.schema(), null, true);
      change =
          change
              .with(new SchemaChange.Notice("00000", "installing " + name))
              .then(create(first, context.with(change.catalog())));
    }
    return change;
  }

  /// Lists an extension whose objects every database has. Releases that did not list it accepted
  /// the statement from any role and with any schema.
  private static SchemaChange list(ExtensionChange.Create create, DdlContext context) {
    Extension extension = create.extension();
    String name = create.schema() == null ? context.currentSchema().orElse("") : create.schema();
    Optional<Long> schema =
        name.equals(SystemSchemas.PG_CATALOG)
            ? Optional.of(0L)
            : context
                .catalog()
                .schema(context.databaseId(), name)
                .filter(it -> !it.isTemporary())
                .map(SchemaDescriptor::id);
    return schema.isPresent() && context.rights().owns(context.database().owner())
        ? install(new InstalledExtension(extension, schema.get(), extension.comment(), 0), context)
        : unchanged("CREATE", extension, context);
  }

  /// Whether the role's statement is accepted but may not change how the extension is listed.
  private static boolean isOutOfReach(InstalledExtension found, DdlContext context) {
    return found.extension().isPermanent() && !context.rights().owns(context.database().owner());
  }

  private static SchemaChange unchanged(String verb, Extension extension, DdlContext context) {
    return SchemaChange.nothing(
        context.catalog(),
        "00000",
        "%s EXTENSION \"%s\" has no effect".formatted(verb, extension.sqlName()));
  }

  /// Accepts earlier versions too, since the current one includes all their features.
  private static void requireVersion(Extension extension, @Nullable String version) {
    if (version != null
        && !extension.isAlwaysAccepted()
        && !(version.matches(extension == Extension.VECTOR ? "0\\.[1-9]\\.[0-9]" : "1\\.[0-9]")
            && version.compareTo(extension.version()) <= 0)) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE,
          "extension \"%s\" has no installation script nor update path for version \"%s\""
              .formatted(extension.sqlName(), version));
    }
  }

  private static long schemaId(String name, Extension extension, DdlContext context) {
    if (name.equals(SystemSchemas.PG_CATALOG)) {
      if (!extension.definedTypes().isEmpty()) {
        throw new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "extension \"" + extension.sqlName() + "\" in schema pg_catalog is not supported");
      }
      return 0;
    }
    SchemaDescriptor schema = context.schemaNamed(name);
    if (CatalogNames.isTemporary(name)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "an extension in a temporary schema is not supported");
    }
    for (Relation other : context.catalog().relationsIn(schema.id())) {
      SqlType type = SqlType.fromName(other.name());
      if (type != null
          && Extension.of(type) == extension
          && !(other instanceof RoutineDescriptor)) {
        throw new SqlException(
            SqlState.DUPLICATE_OBJECT, "type \"" + other.name() + "\" already exists");
      }
    }
    return schema.id();
  }

  private static @Nullable InstalledExtension find(String name, DdlContext context) {
    Extension extension = Extension.named(name);
    return extension == null ? null : context.database().installations().find(extension);
  }

  /// Returns null for an extension that is available without being installed, and throws for any
  /// other missing one.
  private static @Nullable InstalledExtension existing(String name, DdlContext context) {
    InstalledExtension found = find(name, context);
    Extension known = Extension.named(name);
    if (found == null && !name.equals("massif") && (known == null || !known.isAlwaysAccepted())) {
      throw new SqlException(
          SqlState.UNDEFINED_OBJECT, "extension \"" + name + "\" does not exist");
    }
    return found;
  }

  private static void requireOwner(String name, DdlContext context) {
    InstalledExtension found = find(name, context);
    if (found != null) {
      context.requireOwner(
          "extension",
          name,
          new CatalogExtensions(context.catalog(), context.databaseId()).owner(found));
    } else if (!context.rights().may("create", context.database())) {
      context.requireOwner("extension", name, context.database().owner());
    }
  }

  private static SchemaChange update(ExtensionChange.Update update, DdlContext context) {
    InstalledExtension found = existing(update.name(), context);
    requireOwner(update.name(), context);
    if (found != null) {
      requireVersion(found.extension(), update.version());
    }
    return SchemaChange.nothing(
        context.catalog(),
        "00000",
        "the newest version of extension \"" + update.name() + "\" is already installed");
  }

  private static SchemaChange move(ExtensionChange.Move move, DdlContext context) {
    InstalledExtension found = existing(move.name(), context);
    requireOwner(move.name(), context);
    if (found == null) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "extension \"" + move.name() + "\" does not support SET SCHEMA");
    }
    boolean mayCreate =
        move.schema().equals(SystemSchemas.PG_CATALOG)
            ? context.rights().isUnrestricted()
            : context.rights().may("create", context.schemaNamed(move.schema()));
    if (!mayCreate) {
      throw Rights.denied("schema", move.schema());
    }
    long schemaId = schemaId(move.schema(), found.extension(), context);
    SchemaChange change = DefinedTypes.move(found.extension(), schemaId, context);
    return change.then(install(found.withSchema(schemaId), context.with(change.catalog())));
  }

  /// An unchanged comment needs no privilege, because dumps repeat it and any role may restore
  /// them.
  public static SchemaChange comment(String name, @Nullable String text, DdlContext context) {
    InstalledExtension found = existing(name, context);
    if (found == null || isOutOfReach(found, context) || Objects.equals(text, found.comment())) {
      return SchemaChange.of(context.catalog());
    }
    requireOwner(name, context);
    return install(found.withComment(text), context);
  }

  private static SchemaChange drop(ExtensionChange.Drop drop, DdlContext context) {
    SchemaChange change = SchemaChange.of(context.catalog());
    for (String name : ExtensionDrops.dependentsFirst(drop.names(), Extension::named)) {
      change = change.then(drop(name, drop, context.with(change.catalog())));
    }
    CompositeCascades.requireHarmless(change.catalog(), _ -> false, context);
    return drop.cascade()
        ? Cascades.withNotice(change, DefinedTypes.ids(context), context)
        : change;
  }

  private static SchemaChange drop(String name, ExtensionChange.Drop drop, DdlContext context) {
    if (name.equals("massif")) {
      throw new SqlException(
          SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
          "cannot drop extension massif because it is required by the database system");
    }
    if (drop.ifExists() && find(name, context) == null) {
      return SchemaChange.nothing(
          context.catalog(), "00000", "extension \"" + name + "\" does not exist, skipping");
    }
    InstalledExtension found = existing(name, context);
    if (found == null || isOutOfReach(found, context)) {
      return unchanged("DROP", requireNonNull(Extension.named(name)), context);
    }
    requireOwner(name, context);
    return ExtensionDrops.without(found.extension(), drop.cascade(), context);
  }
}
