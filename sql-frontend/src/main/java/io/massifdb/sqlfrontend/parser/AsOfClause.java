package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.AS;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.ICONST;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.IDENT;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.LPAREN;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.NCONST;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.RPAREN;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.SCONST;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.tree.AsOf;
import java.util.List;

/// `AS OF SYSTEM TIME x` in a list of tokens.
///
/// @param next the index of the token behind the clause
/// @param end where the clause's text ends, in characters from 0
record AsOfClause(AsOf asOf, int next, int end) {
  static final int WORDS = 4;

  static boolean startsAt(List<SqlToken> tokens, int at) {
    return at >= 0
        && at + WORDS <= tokens.size()
        && tokens.get(at).kind == AS
        && tokens.get(at + 1).is("of")
        && tokens.get(at + 2).is("system")
        && tokens.get(at + 3).is("time");
  }

  /// Reads the clause that [starts][#startsAt] at an index.
  static AsOfClause read(String sql, List<SqlToken> tokens, int at) {
    return new Reader(sql, tokens).time(at + WORDS);
  }

  private record Reader(String sql, List<SqlToken> tokens) {
    AsOfClause time(int at) {
      SqlToken token = token(at);
      if (token.is("follower_read_timestamp")) {
        require(at + 1, LPAREN);
        require(at + 2, RPAREN);
        return until(at + 2, new AsOf(AsOf.Kind.FOLLOWER_READ, "", position(token)));
      }
      if (token.is("with_max_staleness") || token.is("with_min_timestamp")) {
        AsOf.Kind kind =
            token.is("with_max_staleness") ? AsOf.Kind.MAX_STALENESS : AsOf.Kind.MIN_TIMESTAMP;
        require(at + 1, LPAREN);
        int last = constant(at + 2);
        require(last + 1, RPAREN);
        return until(last + 1, asOf(kind, last));
      }
      int last = constant(at);
      return until(last, asOf(AsOf.Kind.EXACT, last));
    }

    private AsOf asOf(AsOf.Kind kind, int at) {
      return new AsOf(kind, tokens.get(at).value, position(tokens.get(at)));
    }

    private AsOfClause until(int last, AsOf asOf) {
      return new AsOfClause(asOf, last + 1, tokens.get(last).end);
    }

    /// Returns the index of the constant, skipping a type name before it.
    private int constant(int at) {
      int place = at;
      SqlToken token = token(place);
      if (token.is("interval") || token.is("timestamp") || token.is("timestamptz")) {
        token = token(++place);
      }
      if (token.kind != SCONST && token.kind != ICONST && token.kind != NCONST) {
        throw token.kind == IDENT || token.image.startsWith("$")
            ? syntaxError(token)
                .withHint(
                    "The time must be a constant. In a routine, use EXECUTE with format('%L').")
            : syntaxError(token);
      }
      return place;
    }

    private void require(int at, int kind) {
      if (token(at).kind != kind) {
        throw syntaxError(tokens.get(at));
      }
    }

    private SqlToken token(int at) {
      if (at >= tokens.size()) {
        throw new SqlException(SqlState.SYNTAX_ERROR, "syntax error at end of input")
            .withPosition(sql.codePointCount(0, sql.length()) + 1);
      }
      return tokens.get(at);
    }

    private SqlException syntaxError(SqlToken at) {
      return new SqlException(SqlState.SYNTAX_ERROR, "syntax error at or near \"" + at.image + "\"")
          .withPosition(position(at));
    }

    private int position(SqlToken token) {
      return sql.codePointCount(0, token.start) + 1;
    }
  }
}
