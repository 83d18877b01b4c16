package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.function.sqljson.JsonQuery;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.JsonSyntax;
import io.massifdb.sqlfrontend.tree.JsonSyntax.Behavior;
import io.massifdb.sqlfrontend.tree.JsonSyntax.Format;
import io.massifdb.sqlfrontend.tree.JsonSyntax.Returning;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reads the clauses that the constructs of SQL/JSON share, and collects the operands of one.
final class JsonClauses {
  private static final Set<String> ENCODINGS = Set.of("UTF8", "UTF16", "UTF32");

  final List<Expr> operands = new ArrayList<>();
  final List<Format> formats = new ArrayList<>();
  private final QueryParser in;

  JsonClauses(QueryParser in) {
    this.in = in;
  }

  /// Reads an expression with its FORMAT.
  void operand() throws ParseException {
    operands.add(in.Expression());
    formats.add(format());
  }

  /// Reads PASSING, if it stands here. Its values become operands; the result has their names.
  List<String> passing() throws ParseException {
    List<String> names = new ArrayList<>();
    if (in.accept("passing")) {
      do {
        operand();
        in.expect(AS);
        names.add(in.Label().getSimple());
      } while (in.accept(COMMA));
    }
    return names;
  }

  Format format() {
    int position = in.peek(1).beginColumn;
    if (!in.accept("format", "json")) {
      return Format.NONE;
    }
    if (!in.accept("encoding")) {
      return new Format("", position);
    }
    SqlToken name = in.expect(IDENT);
    String encoding = name.value.toUpperCase(Locale.ROOT);
    if (!ENCODINGS.contains(encoding)) {
      throw SqlException.invalidParameter("unrecognized JSON encoding: " + name.value)
          .withPosition(in.position(name));
    }
    return new Format(encoding, position);
  }

  @Nullable Returning returning() {
    return in.accept(RETURNING) ? type() : null;
  }

  /// Reads a type with its FORMAT.
  Returning type() {
    SqlToken first = in.peek(1);
    if (first.is("setof")) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "returning SETOF types is not supported in SQL/JSON functions");
    }
    return new Returning(in.dataType(), format(), first.beginColumn);
  }

  boolean absentOnNull(boolean byDefault) {
    boolean absent = in.accept("absent", "on");
    if (!absent && !in.accept("null", "on")) {
      return byDefault;
    }
    in.expect(NULL);
    return absent;
  }

  boolean uniqueKeys() {
    boolean unique = in.accept("with", "unique");
    if (unique || in.accept("without", "unique")) {
      in.accept("keys");
    }
    return unique;
  }

  /// Reads what may follow the path, as far as the kind of query has it.
  ///
  /// @param ofColumn a wrapper or quotes then make the query one for JSON
  JsonSyntax.Extraction extraction(
      JsonQuery.Kind kind, @Nullable Returning returning, boolean ofColumn) throws ParseException {
    boolean mayWrap = kind == JsonQuery.Kind.QUERY || (ofColumn && kind == JsonQuery.Kind.VALUE);
    JsonQuery.Wrapper wrapper = mayWrap ? wrapper() : null;
    Boolean omitsQuotes = mayWrap ? omitsQuotes() : null;
    Behavior onEmpty = null;
    Behavior onError = behavior();
    if (onError != null && kind != JsonQuery.Kind.EXISTS && in.accept("on", "empty")) {
      onEmpty = onError;
      onError = behavior();
    }
    if (onError != null) {
      expectOnError();
    }
    return new JsonSyntax.Extraction(
        wrapper != null || omitsQuotes != null ? JsonQuery.Kind.QUERY : kind,
        returning,
        wrapper,
        omitsQuotes,
        onEmpty,
        onError);
  }

  void expectOnError() {
    in.expect(ON);
    in.expect("error");
  }

  private JsonQuery.@Nullable Wrapper wrapper() {
    JsonQuery.Wrapper wrapper;
    if (in.accept("without")) {
      wrapper = JsonQuery.Wrapper.NONE;
    } else if (in.accept("with", "conditional")) {
      wrapper = JsonQuery.Wrapper.CONDITIONAL;
    } else if (in.accept("with", "unconditional") || in.accept(WITH)) {
      wrapper = JsonQuery.Wrapper.UNCONDITIONAL;
    } else {
      return null;
    }
    in.accept(ARRAY);
    in.expect("wrapper");
    return wrapper;
  }

  private @Nullable Boolean omitsQuotes() {
    boolean omits = in.accept("omit");
    if (!omits && !in.accept("keep")) {
      return null;
    }
    in.expect("quotes");
    if (in.accept(ON)) {
      in.expect("scalar");
      in.expect("string");
    }
    return omits;
  }

  /// Reads a behavior without the ON behind it.
  @Nullable Behavior behavior() throws ParseException {
    int position = in.peek(1).beginColumn;
    if (in.accept(DEFAULT_)) {
      return new Behavior(JsonQuery.Behavior.DEFAULT, in.Expression(), position);
    }
    if (in.accept("empty", "object")) {
      return new Behavior(JsonQuery.Behavior.EMPTY_OBJECT, null, position);
    }
    if (in.accept("empty", "array") || in.accept("empty")) {
      return new Behavior(JsonQuery.Behavior.EMPTY_ARRAY, null, position);
    }
    for (String word : List.of("null", "error", "true", "false", "unknown")) {
      if (in.accept(word)) {
        return new Behavior(
            JsonQuery.Behavior.valueOf(word.toUpperCase(Locale.ROOT)), null, position);
      }
    }
    return null;
  }
}
