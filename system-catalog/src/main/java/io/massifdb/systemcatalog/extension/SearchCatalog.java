package io.massifdb.systemcatalog.extension;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.DefinedConfiguration;
import io.massifdb.catalog.descriptor.DefinedDictionary;
import io.massifdb.catalog.descriptor.SearchObject;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.search.Configurations;
import io.massifdb.expression.search.Configuration;
import io.massifdb.expression.search.Dictionary;
import io.massifdb.expression.search.DictionaryTemplate;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.systemcatalog.builtin.FunctionCatalog;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// `pg_ts_config` and the other catalogs of text search.
public final class SearchCatalog {
  static final long CONFIGURATIONS = 3602;
  private static final long PARSER = 3722;

  private SearchCatalog() {}

  public static List<SystemTable> tables() {
    return List.of(
        ExtensionCatalog.table("pg_ts_config", SearchCatalog::configurations),
        ExtensionCatalog.table("pg_ts_config_map", SearchCatalog::mappings),
        ExtensionCatalog.table("pg_ts_dict", SearchCatalog::dictionaries),
        ExtensionCatalog.table(
            "pg_ts_parser",
            (rows, _) ->
                rows.add()
                    .set("oid", PARSER)
                    .set("prsname", "default")
                    .set("prsstart", FunctionCatalog.oid("prsd_start", List.of()))
                    .set("prstoken", FunctionCatalog.oid("prsd_nexttoken", List.of()))
                    .set("prsend", FunctionCatalog.oid("prsd_end", List.of()))
                    .set("prsheadline", FunctionCatalog.oid("prsd_headline", List.of()))
                    .set("prslextype", FunctionCatalog.oid("prsd_lextype", List.of()))
                    .set("prsnamespace", SystemSchemas.PG_CATALOG_OID)),
        ExtensionCatalog.table("pg_ts_template", SearchCatalog::templates));
  }

  /// Returns the schema of a template and its built-in dictionaries, or 0 if the database lacks
  /// them.
  private static long schema(DictionaryTemplate template, ExtensionCatalog extensions) {
    return extensions.namespace(
        template == DictionaryTemplate.UNACCENT ? Extension.UNACCENT : null);
  }

  private static void templates(RowSet rows, DatabaseView database) {
    ExtensionCatalog extensions = new ExtensionCatalog(database);
    for (DictionaryTemplate each : DictionaryTemplate.values()) {
      if (schema(each, extensions) != 0) {
        rows.add()
            .set("oid", each.oid())
            .set("tmplname", each.sqlName())
            .set("tmplnamespace", schema(each, extensions));
      }
    }
  }

  private static <T extends SearchObject> List<T> defined(Class<T> kind, DatabaseView database) {
    return ExtensionCatalog.names(database).installations().searchObjects().stream()
        .filter(kind::isInstance)
        .map(kind::cast)
        .toList();
  }

  private static List<Configuration> builtIn(DatabaseView database) {
    return Configurations.all().stream().filter(it -> exists(it.oid(), database)).toList();
  }

  private static boolean exists(long builtIn, DatabaseView database) {
    return !Configurations.isNewer(builtIn) || database.postgresVersion().listsLaterObjects();
  }

  private static void configurations(RowSet rows, DatabaseView database) {
    builtIn(database)
        .forEach(it ->
            configuration(rows, it, SystemSchemas.PG_CATALOG_OID, DatabaseView.BOOTSTRAP_ROLE));
    defined(DefinedConfiguration.class, database)
        .forEach(it ->
            configuration(rows, it.configuration(), it.schemaId(), database.roleOid(it.owner())));
  }

  private static void configuration(RowSet rows, Configuration it, long schema, long owner) {
    rows.add()
        .set("oid", it.oid())
        .set("cfgname", it.name())
        .set("cfgnamespace", schema)
        .set("cfgowner", owner)
        .set("cfgparser", PARSER);
  }

  private static void mappings(RowSet rows, DatabaseView database) {
    List<Configuration> all = new ArrayList<>(builtIn(database));
    defined(DefinedConfiguration.class, database).forEach(it -> all.add(it.configuration()));
    for (Configuration configuration : all) {
      configuration
          .mapping()
          .forEach((kind, dictionaries) -> {
            for (int i = 0; i < dictionaries.size(); i++) {
              rows.add()
                  .set("mapcfg", configuration.oid())
                  .set("maptokentype", kind.number())
                  .set("mapseqno", i + 1)
                  .set("mapdict", dictionaries.get(i).oid());
            }
          });
    }
  }

  private static void dictionaries(RowSet rows, DatabaseView database) {
    ExtensionCatalog extensions = new ExtensionCatalog(database);
    for (Dictionary each : Configurations.dictionaries()) {
      long schema = schema(DictionaryTemplate.of(each), extensions);
      if (schema != 0 && exists(each.oid(), database)) {
        dictionary(rows, each, builtInOptions(each))
            .set("dictnamespace", schema)
            .set("dictowner", DatabaseView.BOOTSTRAP_ROLE);
      }
    }
    for (DefinedDictionary each : defined(DefinedDictionary.class, database)) {
      dictionary(rows, each.dictionary(), each.options())
          .set("dictnamespace", each.schemaId())
          .set("dictowner", database.roleOid(each.owner()));
    }
  }

  private static RowSet.Row dictionary(
      RowSet rows, Dictionary dictionary, Map<String, String> options) {
    String text =
        options.entrySet().stream()
            .map(it -> it.getKey() + " = " + Quoting.literal(it.getValue()))
            .collect(Collectors.joining(", "));
    return rows.add()
        .set("oid", dictionary.oid())
        .set("dictname", dictionary.name())
        .set("dicttemplate", DictionaryTemplate.of(dictionary).oid())
        .set("dictinitoption", text.isEmpty() ? null : text);
  }

  private static Map<String, String> builtInOptions(Dictionary dictionary) {
    return switch (dictionary) {
      case Dictionary.Simple _ -> Map.of();
      case Dictionary.Unaccenting _ -> Map.of("rules", "unaccent");
      case Dictionary.Snowball it when it.hasStopWords() ->
          new TreeMap<>(Map.of("language", it.language(), "stopwords", it.stopWords()));
      case Dictionary.Snowball it -> Map.of("language", it.language());
    };
  }

  /// Resolves the name of a `regconfig` or `regdictionary` to its oid.
  public static @Nullable Long lookUp(TypeKind kind, List<String> name, DatabaseView database) {
    return ExtensionCatalog.names(database)
        .oid(SearchObject.Kind.of(kind), name, database.searchPath());
  }

  public static @Nullable String display(TypeKind kind, long oid, DatabaseView database) {
    return ExtensionCatalog.names(database)
        .name(SearchObject.Kind.of(kind), oid, database.searchPath());
  }

  public static boolean isParser(long oid) {
    return oid == PARSER;
  }

  public static boolean isTemplate(long oid) {
    return Each.any(List.of(DictionaryTemplate.values()), it -> it.oid() == oid);
  }

  public static @Nullable Boolean isVisible(TypeKind kind, long oid, DatabaseView database) {
    String name = display(kind, oid, database);
    return name == null ? null : Quoting.parseIdentifier(name).size() == 1;
  }
}
