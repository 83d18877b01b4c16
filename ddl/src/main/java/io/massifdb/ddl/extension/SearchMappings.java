package io.massifdb.ddl.extension;

import io.massifdb.catalog.descriptor.SearchObject;
import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.search.Dictionary;
import io.massifdb.expression.search.TokenKind;
import io.massifdb.sqlfrontend.tree.ExtensionChange;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;

/// ADD, ALTER and DROP MAPPING of a text search configuration.
final class SearchMappings {
  private SearchMappings() {}

  static Map<TokenKind, List<Dictionary>> changed(
      Map<TokenKind, List<Dictionary>> old,
      ExtensionChange.MappingChange change,
      DdlContext context) {
    Map<TokenKind, List<Dictionary>> mapping = new EnumMap<>(TokenKind.class);
    mapping.putAll(old);
    List<TokenKind> kinds = change.tokens().stream().distinct().map(SearchMappings::kind).toList();
    switch (change) {
      case ExtensionChange.SetMapping it -> {
        List<Dictionary> dictionaries =
            Each.map(it.dictionaries(), each -> dictionary(each, context));
        for (TokenKind kind : kinds) {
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
        for (TokenKind kind : kinds.isEmpty() ? List.of(TokenKind.values()) : kinds) {
          mapping.computeIfPresent(
              kind, (_, all) -> Each.map(all, each -> each.equals(from) ? to : each));
        }
      }
      case ExtensionChange.DropMapping it -> {
        for (TokenKind kind : kinds) {
          if (mapping.remove(kind) == null && !it.ifExists()) {
            throw new SqlException(
                SqlState.UNDEFINED_OBJECT,
                "mapping for token type \"" + kind.alias() + "\" does not exist");
          }
        }
      }
    }
    return mapping;
  }

  private static TokenKind kind(String alias) {
    return Stream.of(TokenKind.values())
        .filter(it -> it.alias().equals(alias))
        .findFirst()
        .orElseThrow(() ->
            new SqlException(
                SqlState.INVALID_PARAMETER_VALUE, "token type \"" + alias + "\" does not exist"));
  }

  private static Dictionary dictionary(SqlIdentifier name, DdlContext context) {
    Dictionary found = SearchObjects.names(context).dictionary(name.names, context.searchPath());
    if (found == null) {
      throw SearchObjects.undefined(SearchObject.Kind.DICTIONARY.noun(), name);
    }
    return found;
  }
}
