package io.massifdb.ddl.extension;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.DefinedConfiguration;
import io.massifdb.catalog.descriptor.DefinedDictionary;
import io.massifdb.catalog.descriptor.Installations;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SearchObject;
import io.massifdb.catalog.descriptor.SearchObject.Header;
import io.massifdb.catalog.descriptor.SearchObject.Kind;
import io.massifdb.catalog.name.CatalogExtensions;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.cascade.Cascades;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.search.Configuration;
import io.massifdb.expression.search.DictionaryTemplate;
import io.massifdb.sqlfrontend.tree.ExtensionChange;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// CREATE, ALTER, DROP and COMMENT ON TEXT SEARCH CONFIGURATION and DICTIONARY.
public final class SearchObjects {
  private SearchObjects() {}

  static CatalogExtensions names(DdlContext context) {
    return new CatalogExtensions(context.catalog(), context.databaseId());
  }

  private static SchemaChange store(SearchObject defined, DdlContext context) {
    Installations all = context.database().installations();
    if (Each.any(
        all.without(defined).searchObjects(),
        it ->
            it.kind() == defined.kind()
                && it.schemaId() == defined.schemaId()
                && it.name().equals(defined.name()))) {
      throw new SqlException(
          SqlState.UNIQUE_VIOLATION,
          defined.kind().noun() + " \"" + defined.name() + "\" already exists");
    }
    return Extensions.store(all.with(defined), context);
  }

  static SqlException undefined(String noun, SqlIdentifier name) {
    return new SqlException(
        SqlState.UNDEFINED_OBJECT,
        noun + " \"" + String.join(".", name.names) + "\" does not exist");
  }

  /// These objects belong to the database, so one would outlive its temporary schema.
  private static long schemaOf(SqlIdentifier name, DdlContext context) {
    SchemaDescriptor schema = context.targetSchema(name);
    if (schema.isTemporary()) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "a text search object in a temporary schema is not supported");
    }
    return schema.id();
  }

  private static Header header(SqlIdentifier name, DdlContext context) {
    long schema = schemaOf(name, context);
    // After a restore from another cluster, the next id may be taken here.
    long highest =
        context.database().installations().searchObjects().stream()
            .mapToLong(SearchObject::oid)
            .max()
            .orElse(0);
    return new Header(
        Math.max(context.newId().getAsLong(), highest + 1),
        DdlContext.last(name),
        schema,
        Owner.named(context.user()),
        null);
  }

  static SchemaChange create(ExtensionChange.CreateConfiguration create, DdlContext context) {
    Header header = header(create.name(), context);
    SqlIdentifier source = create.source();
    if (source == null) {
      return store(new DefinedConfiguration(header, Map.of()), context);
    }
    Configuration copied = names(context).configuration(source.names, context.searchPath());
    if (copied == null) {
      throw undefined(Kind.CONFIGURATION.noun(), source);
    }
    return store(new DefinedConfiguration(header, copied.mapping()), context);
  }

  static SchemaChange create(ExtensionChange.CreateDictionary create, DdlContext context) {
    return store(
        new DefinedDictionary(
            header(create.name(), context), template(create.template(), context), create.options()),
        context);
  }

  private static DictionaryTemplate template(SqlIdentifier name, DdlContext context) {
    String schema = name.isSimple() ? null : name.names.get(name.names.size() - 2);
    String own = DdlContext.last(name);
    if (own.equals("unaccent") && names(context).provides(Extension.UNACCENT, schema)) {
      return DictionaryTemplate.UNACCENT;
    }
    return switch (schema == null || schema.equals(SystemSchemas.PG_CATALOG) ? own : "") {
      case "simple" -> DictionaryTemplate.SIMPLE;
      case "snowball" -> DictionaryTemplate.SNOWBALL;
      case "ispell", "synonym", "thesaurus" ->
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "text search template \""
                  + own
                  + "\" is not supported: it reads files on the server");
      default -> throw undefined("text search template", name);
    };
  }

  private static SearchObject owned(Kind kind, SqlIdentifier name, DdlContext context) {
    Long oid = names(context).oid(kind, name.names, context.searchPath());
    if (oid == null) {
      throw undefined(kind.noun(), name);
    }
    SearchObject found = context.database().installations().find(oid);
    if (found == null) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED, "a built-in " + kind.noun() + " cannot be changed")
          .withHint("Make one of your own with CREATE TEXT SEARCH " + kind + ".");
    }
    context.requireOwner(kind.noun(), found.name(), found.owner());
    return found;
  }

  static SchemaChange alter(ExtensionChange.AlterSearchObject alter, DdlContext context) {
    SearchObject old = owned(alter.kind(), alter.name(), context);
    SearchObject changed =
        switch (alter.action()) {
          case ExtensionChange.Rename it ->
              old.with(old.header().withName(old.schemaId(), it.name()));
          case ExtensionChange.SetSchema it -> {
            SqlIdentifier moved =
                new SqlIdentifier(
                    List.of(it.schema(), old.name()), alter.name().getParserPosition());
            yield old.with(old.header().withName(schemaOf(moved, context), old.name()));
          }
          case ExtensionChange.SetOwner it ->
              old.withOwner(context.newOwner(it.owner(), old.owner()));
          case ExtensionChange.SetOptions it -> withOptions((DefinedDictionary) old, it.options());
          case ExtensionChange.MappingChange it ->
              new DefinedConfiguration(
                  old.header(),
                  SearchMappings.changed(((DefinedConfiguration) old).mapping(), it, context));
        };
    return store(changed, context);
  }

  private static DefinedDictionary withOptions(
      DefinedDictionary old, Map<String, @Nullable String> changes) {
    Map<String, String> options = new LinkedHashMap<>(old.options());
    changes.forEach((name, value) -> {
      options.remove(name);
      if (value != null) {
        options.put(name, value);
      }
    });
    return new DefinedDictionary(old.header(), old.template(), options);
  }

  public static SchemaChange comment(
      Kind kind, SqlIdentifier name, @Nullable String text, DdlContext context) {
    SearchObject old = owned(kind, name, context);
    return store(old.with(old.header().withComment(text)), context);
  }

  static SchemaChange drop(ExtensionChange.DropSearchObjects drop, DdlContext given) {
    SchemaChange change = SchemaChange.of(given.catalog());
    for (SqlIdentifier name : drop.names()) {
      DdlContext context = given.with(change.catalog());
      boolean skipped =
          drop.ifExists()
              && names(context).oid(drop.kind(), name.names, context.searchPath()) == null;
      change =
          change.then(
              skipped
                  ? SchemaChange.nothing(
                      context.catalog(),
                      "00000",
                      undefined(drop.kind().noun(), name).message() + ", skipping")
                  : ExtensionDrops.without(
                      owned(drop.kind(), name, context), drop.cascade(), context));
    }
    return drop.cascade() ? Cascades.withNotice(change, Set.of(), given) : change;
  }
}
