package io.massifdb.ddl.extension;

import io.massifdb.catalog.CatalogExtensions;
import io.massifdb.catalog.extension.DefinedConfiguration;
import io.massifdb.catalog.extension.Installations;
import io.massifdb.ddl.Cascades;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.search.Configuration;
import io.massifdb.expression.search.Configurations;
import io.massifdb.expression.search.Dictionary;
import io.massifdb.expression.search.TokenKind;
import io.massifdb.sqlfrontend.tree.ExtensionChange;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// CREATE, ALTER, DROP and COMMENT ON TEXT SEARCH CONFIGURATION.
public final class SearchConfigurations {
  private static final String KIND = "text search configuration";

  private SearchConfigurations() {}

  private static CatalogExtensions names(DdlContext context) {
    return new CatalogExtensions(context.catalog(), context.databaseId());
  }

  private static SchemaChange store(DefinedConfiguration defined, DdlContext context) {
    Installations all = context.database().installations();
    if (Each.any(
        all.configurations(),
        it ->
            it.oid() != defined.oid()
                && it.schemaId() == defined.schemaId()
                && it.name().equals(defined.name()))) {
      throw new SqlException(
          SqlState.UNIQUE_VIOLATION, KIND + " \"" + defined.name() + "\" already exists");
    }
    return Extensions.store(all.with(defined), context);
  }

  private static SqlException undefined(String kind, SqlIdentifier name) {
    return new SqlException(
        SqlState.UNDEFINED_OBJECT,
        kind + " \"" + String.join(".", name.names) + "\" does not exist");
  }

  static SchemaChange create(ExtensionChange.CreateConfiguration create, DdlContext context) {
    long schema = context.targetSchema(create.name()).id();
    Map<TokenKind, List<Dictionary>> mapping = Map.of();
    SqlIdentifier source = create.source();
    if (source != null) {
      Configuration builtIn = Configurations.find(String.join(".", source.names));
      mapping = (builtIn != null ? builtIn : existing(source, context).configuration()).mapping();
    }
    // After a restore from another cluster, the next id may be taken here.
    long highest =
        context.database().installations().configurations().stream()
            .mapToLong(DefinedConfiguration::oid)
            .max()
            .orElse(0);
    long oid = Math.max(context.newId().getAsLong(), highest + 1);
    return store(
        new DefinedConfiguration(
            new Configuration(oid, DdlContext.last(create.name()), mapping),
            schema,
            context.user(),
            null),
        context);
  }

  private static DefinedConfiguration existing(SqlIdentifier name, DdlContext context) {
    DefinedConfiguration found = names(context).configuration(name.names, context.searchPath());
    if (Configurations.find(String.join(".", name.names)) != null) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED, "a built-in " + KIND + " cannot be changed")
          .withHint("Make a copy with CREATE TEXT SEARCH CONFIGURATION.");
    }
    if (found == null) {
      throw undefined(KIND, name);
    }
    return found;
  }

  private static DefinedConfiguration owned(SqlIdentifier name, DdlContext context) {
    DefinedConfiguration found = existing(name, context);
    context.requireOwner(KIND, found.name(), found.owner());
    return found;
  }

  static SchemaChange alter(ExtensionChange.AlterConfiguration alter, DdlContext context) {
    DefinedConfiguration old = owned(alter.name(), context);
    Map<TokenKind, List<Dictionary>> mapping = new EnumMap<>(TokenKind.class);
    mapping.putAll(old.configuration().mapping());
    String name = old.name();
    long schema = old.schemaId();
    String owner = old.owner();
    switch (alter.action()) {
      case ExtensionChange.Rename it -> name = it.name();
      case ExtensionChange.SetSchema it ->
          schema =
              context
                  .targetSchema(
                      new SqlIdentifier(
                          List.of(it.schema(), name), alter.name().getParserPosition()))
                  .id();
      case ExtensionChange.SetOwner it -> {
        owner = context.roleName(it.owner());
        context.requireMember(owner);
      }
      case ExtensionChange.SetMapping it -> {
        List<Dictionary> dictionaries =
            Each.map(it.dictionaries(), each -> dictionary(each, context));
        for (TokenKind kind : kinds(it.tokens())) {
          if (mapping.put(kind, dictionaries) != null && it.adds()) {
            throw new SqlException(
                SqlState.UNIQUE_VIOLATION,
                "mapping for token type \"" + kind.alias() + "\" already exists");
          }
        }
      }
      case ExtensionChange.ReplaceDictionary it -> {
        Dictionary from = dictionary(it.old(), context);
        Dictionary to = dictionary(it.next(), context);
        for (TokenKind kind :
            it.tokens().isEmpty() ? List.of(TokenKind.values()) : kinds(it.tokens())) {
          mapping.computeIfPresent(
              kind, (_, all) -> Each.map(all, each -> each.equals(from) ? to : each));
        }
      }
      case ExtensionChange.DropMapping it -> {
        for (TokenKind kind : kinds(it.tokens())) {
          if (mapping.remove(kind) == null && !it.ifExists()) {
            throw new SqlException(
                SqlState.UNDEFINED_OBJECT,
                "mapping for token type \"" + kind.alias() + "\" does not exist");
          }
        }
      }
    }
    return store(
        new DefinedConfiguration(
            new Configuration(old.oid(), name, mapping), schema, owner, old.comment()),
        context);
  }

  private static List<TokenKind> kinds(List<String> aliases) {
    return Each.map(
        aliases.stream().distinct().toList(),
        alias ->
            Stream.of(TokenKind.values())
                .filter(it -> it.alias().equals(alias))
                .findFirst()
                .orElseThrow(() ->
                    new SqlException(
                        SqlState.INVALID_PARAMETER_VALUE,
                        "token type \"" + alias + "\" does not exist")));
  }

  private static Dictionary dictionary(SqlIdentifier name, DdlContext context) {
    Dictionary found = names(context).dictionary(name.names);
    if (found == null) {
      throw undefined("text search dictionary", name);
    }
    return found;
  }

  public static SchemaChange comment(
      SqlIdentifier name, @Nullable String text, DdlContext context) {
    DefinedConfiguration old = owned(name, context);
    return store(
        new DefinedConfiguration(old.configuration(), old.schemaId(), old.owner(), text), context);
  }

  static SchemaChange drop(ExtensionChange.DropConfigurations drop, DdlContext given) {
    SchemaChange change = SchemaChange.of(given.catalog());
    for (SqlIdentifier name : drop.names()) {
      DdlContext context = given.with(change.catalog());
      boolean skipped =
          drop.ifExists()
              && names(context).configurationOid(name.names, context.searchPath()) == null;
      change =
          change.then(
              skipped
                  ? SchemaChange.nothing(
                      context.catalog(), "00000", undefined(KIND, name).message() + ", skipping")
                  : ExtensionDrops.without(owned(name, context), drop.cascade(), context));
    }
    return drop.cascade() ? Cascades.told(change, Set.of(), given) : change;
  }
}
