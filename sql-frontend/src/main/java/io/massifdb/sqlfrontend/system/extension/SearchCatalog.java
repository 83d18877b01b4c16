package io.massifdb.sqlfrontend.system.extension;

import io.massifdb.catalog.CatalogExtensions;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.extension.DefinedConfiguration;
import io.massifdb.expression.extension.Extension;
import io.massifdb.expression.search.Configuration;
import io.massifdb.expression.search.Configurations;
import io.massifdb.expression.search.Dictionary;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.RowSet;
import io.massifdb.sqlfrontend.system.SystemTable;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `pg_ts_config` and the other catalogs of text search.
public final class SearchCatalog {
  static final long CONFIGURATIONS = 3602;
  private static final long PARSER = 3722;
  private static final long SIMPLE_TEMPLATE = 3727;
  private static final long SNOWBALL_TEMPLATE = 13_150;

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
                    .set("prsnamespace", SystemSchemas.PG_CATALOG_OID)),
        ExtensionCatalog.table(
            "pg_ts_template",
            (rows, _) -> {
              template(rows, SIMPLE_TEMPLATE, "simple");
              template(rows, SNOWBALL_TEMPLATE, "snowball");
            }));
  }

  private static void template(RowSet rows, long oid, String name) {
    rows.add()
        .set("oid", oid)
        .set("tmplname", name)
        .set("tmplnamespace", SystemSchemas.PG_CATALOG_OID);
  }

  private static List<DefinedConfiguration> defined(DatabaseView database) {
    return ExtensionCatalog.names(database).installations().configurations();
  }

  private static void configurations(RowSet rows, DatabaseView database) {
    Configurations.all()
        .forEach(it ->
            configuration(rows, it, SystemSchemas.PG_CATALOG_OID, DatabaseView.BOOTSTRAP_ROLE));
    defined(database)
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
    List<Configuration> all = new ArrayList<>(Configurations.all());
    defined(database).forEach(it -> all.add(it.configuration()));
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
      long schema =
          extensions.namespace(each instanceof Dictionary.Unaccenting ? Extension.UNACCENT : null);
      if (schema != 0) {
        rows.add()
            .set("oid", each.oid())
            .set("dictname", each.name())
            .set("dictnamespace", schema)
            .set("dictowner", DatabaseView.BOOTSTRAP_ROLE)
            .set(
                "dicttemplate",
                each instanceof Dictionary.Snowball ? SNOWBALL_TEMPLATE : SIMPLE_TEMPLATE)
            .set("dictinitoption", each instanceof Dictionary.Snowball it ? options(it) : null);
      }
    }
  }

  private static String options(Dictionary.Snowball dictionary) {
    String quoted = "'" + dictionary.language() + "'";
    return "language = " + quoted + (dictionary.hasStopWords() ? ", stopwords = " + quoted : "");
  }

  /// The oid behind the text of a `regconfig` or a `regdictionary`.
  public static @Nullable Long lookUp(TypeKind kind, List<String> name, DatabaseView database) {
    CatalogExtensions names = ExtensionCatalog.names(database);
    if (kind == TypeKind.REGCONFIG) {
      return names.configurationOid(name, database.searchPath());
    }
    Dictionary found = names.dictionary(name);
    return found == null ? null : found.oid();
  }

  public static @Nullable String display(TypeKind kind, long oid, DatabaseView database) {
    CatalogExtensions names = ExtensionCatalog.names(database);
    return kind == TypeKind.REGCONFIG
        ? names.configurationName(oid, database.searchPath())
        : names.dictionaryName(oid, database.searchPath());
  }

  public static @Nullable Boolean isVisible(TypeKind kind, long oid, DatabaseView database) {
    String name = display(kind, oid, database);
    return name == null ? null : Quoting.parseIdentifier(name).size() == 1;
  }
}
