package io.massifdb.catalog.name;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.DefinedConfiguration;
import io.massifdb.catalog.descriptor.DefinedDictionary;
import io.massifdb.catalog.descriptor.Installations;
import io.massifdb.catalog.descriptor.InstalledExtension;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SearchObject;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.datatype.search.Configurations;
import io.massifdb.expression.function.tablefunc.TableFunctions;
import io.massifdb.expression.search.Configuration;
import io.massifdb.expression.search.Dictionary;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Says which extensions a database has, and what their objects are called there.
public record CatalogExtensions(CatalogSnapshot catalog, long databaseId) {

  public Installations installations() {
    return catalog
        .database(databaseId)
        .map(DatabaseDescriptor::installations)
        .orElse(Installations.NONE);
  }

  /// Returns the schema of the extension's objects; null if it is not installed.
  public @Nullable String schema(Extension extension) {
    InstalledExtension installed = installations().find(extension);
    return installed == null ? null : schemaName(installed.schemaId());
  }

  /// The user's schema in which the extension is installed.
  public Optional<SchemaDescriptor> home(@Nullable Extension extension) {
    return Optional.ofNullable(extension)
        .map(it -> installations().find(it))
        .flatMap(it -> catalog.schema(it.schemaId()));
  }

  /// Finds one of the extension's [defined types][Extension#definedTypes].
  private Optional<TypeDescriptor> definedType(Extension extension, String name) {
    return home(extension)
        .flatMap(it -> catalog.relation(databaseId, it.name(), name))
        .filter(TypeDescriptor.class::isInstance)
        .map(TypeDescriptor.class::cast);
  }

  public List<TypeDescriptor> definedTypes(Extension extension) {
    return extension.definedTypes().stream()
        .flatMap(it -> definedType(extension, it).stream())
        .toList();
  }

  /// Returns the type that the extension declares for an argument of its function. The library has
  /// `cube` in the place of `earth`.
  public SqlType declared(Function function, SqlType argument) {
    return Extension.of(function) == Extension.EARTHDISTANCE && argument.kind() == TypeKind.CUBE
        ? definedOr(Extension.EARTHDISTANCE, "earth", argument)
        : argument;
  }

  /// Returns the function's result, or the defined type that its extension declares instead.
  public SqlType declaredResult(Function function) {
    return switch (function.name()) {
      case "ll_to_earth" -> declared(function, function.result());
      case "crosstab2", "crosstab3", "crosstab4" -> {
        int categories = Integer.parseInt(function.name().substring("crosstab".length()));
        yield definedOr(
            Extension.TABLEFUNC,
            "tablefunc_crosstab_" + categories,
            SqlType.row(TableFunctions.rowOfTexts(categories)));
      }
      default -> function.result();
    };
  }

  /// A restore of single tables brings only the types that those use.
  private SqlType definedOr(Extension extension, String name, SqlType otherwise) {
    return definedType(extension, name).map(TypeDescriptor::type).orElse(otherwise);
  }

  public String schemaName(long id) {
    return catalog.schema(id).map(SchemaDescriptor::name).orElse(SystemSchemas.PG_CATALOG);
  }

  /// Whether a name in this schema resolves to the extension's object. `pg_catalog` always does.
  /// Stored definitions use it, so they survive moving the extension or a restore without it.
  ///
  /// @param schema null for an unqualified name
  public boolean provides(Extension extension, @Nullable String schema) {
    String own = schema(extension);
    return SystemSchemas.PG_CATALOG.equals(schema)
        || (own != null && (schema == null || schema.equals(own)));
  }

  /// Whether a call that names this schema, or none, can mean the function of the library.
  public boolean provides(Function function, @Nullable String schema) {
    Extension owner = Extension.of(function);
    if (owner == null) {
      return schema == null
          || SystemSchemas.isSystem(schema)
          || (function.name().equals("gen_random_uuid") && provides(Extension.PGCRYPTO, schema));
    }
    return provides(owner, schema)
        || (Extension.alwaysKnownFunctions().contains(function.name())
            && schema(owner) == null
            && (schema == null || schema.equals(SystemSchemas.PUBLIC)))
        || (schema != null && SystemSchemas.isSystem(schema));
  }

  /// Returns the prefix for the extension's objects: empty, or the schema and a dot.
  public String qualifier(Extension extension, List<String> searchPath) {
    String schema = Objects.requireNonNullElse(schema(extension), SystemSchemas.PUBLIC);
    return CatalogNames.withImplicit(searchPath).contains(schema)
        ? ""
        : Quoting.identifier(schema) + ".";
  }

  /// Resolves a user-defined configuration or dictionary. Callers check built-in ones first.
  public @Nullable SearchObject defined(
      SearchObject.Kind kind, List<String> name, List<String> searchPath) {
    for (String schema :
        new SearchOrder(catalog, databaseId, searchPath).schemasWithoutTemporary(name)) {
      for (SearchObject each : installations().searchObjects()) {
        if (each.kind() == kind
            && each.name().equals(name.getLast())
            && schemaName(each.schemaId()).equals(schema)) {
          return each;
        }
      }
    }
    return null;
  }

  public @Nullable Configuration configuration(List<String> name, List<String> searchPath) {
    Configuration builtIn = Configurations.find(String.join(".", name));
    if (builtIn != null) {
      return builtIn;
    }
    return defined(SearchObject.Kind.CONFIGURATION, name, searchPath)
            instanceof DefinedConfiguration it
        ? it.configuration()
        : Configurations.all().stream()
            .filter(each -> meansNewer(name, each.oid(), each.name()))
            .findFirst()
            .orElse(null);
  }

  private static boolean meansNewer(List<String> name, long oid, String builtIn) {
    return Configurations.isNewer(oid)
        && (name.equals(List.of(builtIn))
            || name.equals(List.of(SystemSchemas.PG_CATALOG, builtIn)));
  }

  /// The value of `default_text_search_config` for a name: with its schema, so that it outlasts a
  /// change of the search path.
  ///
  /// @throws SqlException 22023 if there is no such configuration
  public String defaultConfiguration(String name, List<String> searchPath) {
    Configuration found =
        name.isBlank() ? null : configuration(Quoting.parseIdentifier(name), searchPath);
    if (found == null) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE,
          "invalid value for parameter \"" + Configurations.SETTING + "\": \"" + name + "\"");
    }
    SearchObject defined = installations().find(found.oid());
    String schema = defined == null ? SystemSchemas.PG_CATALOG : schemaName(defined.schemaId());
    return Quoting.identifier(schema) + "." + Quoting.identifier(found.name());
  }

  public @Nullable Dictionary dictionary(List<String> name, List<String> searchPath) {
    Dictionary builtIn = Configurations.dictionary(name.getLast());
    String schema = name.size() > 1 ? name.get(name.size() - 2) : null;
    boolean there =
        builtIn instanceof Dictionary.Unaccenting
            ? provides(Extension.UNACCENT, schema)
            : builtIn != null && (schema == null || schema.equals(SystemSchemas.PG_CATALOG));
    if (there) {
      return builtIn;
    }
    return defined(SearchObject.Kind.DICTIONARY, name, searchPath) instanceof DefinedDictionary it
        ? it.dictionary()
        : Configurations.dictionaries().stream()
            .filter(each -> meansNewer(name, each.oid(), each.name()))
            .findFirst()
            .orElse(null);
  }

  public @Nullable Long oid(SearchObject.Kind kind, List<String> name, List<String> searchPath) {
    Optional<Long> oid =
        switch (kind) {
          case CONFIGURATION ->
              Optional.ofNullable(configuration(name, searchPath)).map(Configuration::oid);
          case DICTIONARY -> Optional.ofNullable(dictionary(name, searchPath)).map(Dictionary::oid);
        };
    return oid.orElse(null);
  }

  /// Returns the name, qualified unless the search path finds it.
  public @Nullable String name(SearchObject.Kind kind, long oid, List<String> searchPath) {
    SearchObject defined = installations().find(oid);
    if (defined != null && defined.kind() == kind) {
      boolean visible = Long.valueOf(oid).equals(oid(kind, List.of(defined.name()), searchPath));
      return (visible ? "" : Quoting.identifier(schemaName(defined.schemaId())) + ".")
          + Quoting.identifier(defined.name());
    }
    String own = builtInName(kind, oid, searchPath);
    boolean hidden =
        own != null
            && Configurations.isNewer(oid)
            && defined(kind, List.of(own), searchPath) != null;
    return hidden ? SystemSchemas.PG_CATALOG + "." + own : own;
  }

  private @Nullable String builtInName(SearchObject.Kind kind, long oid, List<String> searchPath) {
    if (kind == SearchObject.Kind.CONFIGURATION) {
      Configuration builtIn = Configurations.find(oid);
      return builtIn == null ? null : builtIn.name();
    }
    return Configurations.dictionaries().stream()
        .filter(it -> it.oid() == oid)
        .map(it ->
            (it instanceof Dictionary.Unaccenting ? qualifier(Extension.UNACCENT, searchPath) : "")
                + it.name())
        .findFirst()
        .orElse(null);
  }

  public Owner owner(InstalledExtension installed) {
    return installed.ownerId() == 0
        ? catalog.database(databaseId).map(DatabaseDescriptor::owner).orElse(Owner.NOBODY)
        : Owner.ofRole(installed.ownerId());
  }
}
