package io.massifdb.expression.datatype.search;

import static io.massifdb.expression.function.Arguments.integer;
import static io.massifdb.expression.function.Arguments.text;
import static java.util.Objects.requireNonNull;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.search.Configuration;
import io.massifdb.expression.search.Dictionary;
import io.massifdb.expression.search.DocumentParser;
import io.massifdb.expression.search.TokenKind;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.RecordValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The functions that show what the parser and the dictionaries make of a text.
final class DebugFunctions {
  private static final long PARSER_OID = 3722;
  private static final SqlType TEXT = SqlType.TEXT;

  private DebugFunctions() {}

  static void register(FunctionRegistry registry) {
    for (String parser : List.of("oid", "text")) {
      registry.rows(
          "ts_token_type(" + parser + ") record",
          (a, _) -> {
            requireParser(a[0]);
            return Stream.of(TokenKind.values())
                .map(it ->
                    new RecordValue(
                        List.of(SqlType.INT4, TEXT, TEXT),
                        List.of(it.number(), it.alias(), it.description())))
                .iterator();
          });
      registry.rows(
          "ts_parse(" + parser + ",text) record",
          (a, _) -> {
            requireParser(a[0]);
            return DocumentParser.parse(text(a, 1)).stream()
                .map(it ->
                    new RecordValue(
                        List.of(SqlType.INT4, TEXT), List.of(it.kind().number(), it.text())))
                .iterator();
          });
    }
    registry.strict(
        "ts_lexize(regdictionary,text) text[]",
        (a, site) -> {
          String lexeme =
              Configurations.dictionary(integer(a, 0), site.context()).lexize(text(a, 1));
          return lexeme == null ? null : lexemes(lexeme);
        });
    registry
        .rows(
            "ts_debug(regconfig,text) record",
            (a, site) -> debug(Configurations.of(integer(a, 0), site.context()), text(a, 1)))
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    registry
        .rows(
            "ts_debug(text) record",
            (a, site) -> debug(Configurations.current(site.context()), text(a, 0)))
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
  }

  private static void requireParser(@Nullable Object parser) {
    if (!Arrays.asList(PARSER_OID, "default", "pg_catalog.default").contains(parser)) {
      throw new SqlException(
          SqlState.UNDEFINED_OBJECT, "text search parser \"" + parser + "\" does not exist");
    }
  }

  private static ArrayValue lexemes(String lexeme) {
    return ArrayValue.of(TEXT, lexeme.isEmpty() ? List.of() : List.of(lexeme));
  }

  private static Iterator<RecordValue> debug(Configuration configuration, String text) {
    SqlType dictionary = SqlType.of(TypeKind.REGDICTIONARY);
    List<SqlType> types =
        List.of(TEXT, TEXT, TEXT, SqlType.array(dictionary), dictionary, SqlType.array(TEXT));
    List<RecordValue> rows = new ArrayList<>();
    for (DocumentParser.Token token : DocumentParser.parse(text)) {
      List<Dictionary> asked = configuration.dictionaries(token.kind());
      Dictionary first =
          asked.stream().filter(it -> it.lexize(token.text()) != null).findFirst().orElse(null);
      rows.add(
          new RecordValue(
              types,
              Arrays.asList(
                  token.kind().alias(),
                  token.kind().description(),
                  token.text(),
                  ArrayValue.of(dictionary, Each.map(asked, Dictionary::oid)),
                  first == null ? null : first.oid(),
                  first == null ? null : lexemes(requireNonNull(first.lexize(token.text()))))));
    }
    return rows.iterator();
  }
}
