package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.AS;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.CAST;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.DOT;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.EOF;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.IDENT;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.LPAREN;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.RPAREN;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.SCONST;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.TYPECAST;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.text.Quoting;
import io.massifdb.sqlfrontend.lexer.Lexer;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/// The types and sequences that the text of an expression or of a query names.
public final class ObjectNames {
  private static final Set<String> OF_SEQUENCES = Set.of("nextval", "currval", "setval");

  private final String sql;
  private final List<SqlToken> tokens;
  private final UnaryOperator<List<String>> renamed;
  private final StringBuilder text = new StringBuilder();
  private int copied;

  private ObjectNames(String sql, UnaryOperator<List<String>> renamed) {
    this.sql = sql;
    this.tokens = Lexer.tokens(sql).tokens();
    this.renamed = renamed;
  }

  public static List<List<String>> in(String sql) {
    List<List<String>> names = new ArrayList<>();
    var _ =
        replace(
            sql,
            parts -> {
              names.add(parts);
              return parts;
            });
    return names;
  }

  /// @param renamed from the parts of a name to those that it shall have
  public static String replace(String sql, UnaryOperator<List<String>> renamed) {
    ObjectNames names = new ObjectNames(sql, renamed);
    for (int i = 0; i < names.tokens.size(); i++) {
      if (names.kind(i) == IDENT && names.kind(i - 1) != DOT) {
        names.type(i);
      } else if (names.kind(i) == SCONST) {
        names.relation(i);
      }
    }
    return names.text.append(sql, names.copied, sql.length()).toString();
  }

  /// In `x::name`, `CAST(x AS name)` and `name 'x'`.
  private void type(int first) {
    List<String> parts = new ArrayList<>(List.of(tokens.get(first).value));
    int last = first;
    while (kind(last + 1) == DOT && kind(last + 2) == IDENT) {
      last += 2;
      parts.add(tokens.get(last).value);
    }
    if (kind(first - 1) == TYPECAST
        || kind(last + 1) == SCONST
        || (kind(first - 1) == AS && isInCast(first))) {
      put(first, last, parts, UnaryOperator.identity());
    }
  }

  /// In `nextval('name')` and `'name'::regclass`.
  private void relation(int at) {
    boolean argument =
        kind(at - 1) == LPAREN
            && kind(at - 2) == IDENT
            && OF_SEQUENCES.contains(tokens.get(at - 2).value);
    if (argument
        || (kind(at + 1) == TYPECAST
            && kind(at + 2) == IDENT
            && tokens.get(at + 2).is("regclass"))) {
      try {
        put(at, at, Quoting.parseIdentifier(tokens.get(at).value), Quoting::literal);
      } catch (SqlException _) {
        // A number, or nothing that any relation is called.
      }
    }
  }

  private boolean isInCast(int at) {
    int depth = 0;
    for (int i = at; i > 0; i--) {
      depth += kind(i) == RPAREN ? 1 : kind(i) == LPAREN ? -1 : 0;
      if (depth < 0) {
        return kind(i - 1) == CAST;
      }
    }
    return false;
  }

  private void put(int first, int last, List<String> parts, UnaryOperator<String> written) {
    List<String> after = renamed.apply(parts);
    if (!after.equals(parts)) {
      text.append(sql, copied, tokens.get(first).start);
      text.append(
          written.apply(String.join(".", after.stream().map(Quoting::identifier).toList())));
      copied = tokens.get(last).end;
    }
  }

  private int kind(int at) {
    return at < 0 || at >= tokens.size() ? EOF : tokens.get(at).kind;
  }
}
