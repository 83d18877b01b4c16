package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.LPAREN;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.RPAREN;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.SEMICOLON;

import io.massifdb.sqlfrontend.lexer.SqlToken;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Removes each `AS OF SYSTEM TIME` that applies to a whole transaction from the tokens, before the
/// grammar sees them. That is the only clause of a query, of BEGIN or of SET, if it stands outside
/// of all parentheses. It may stand anywhere there, so it is not part of the parse tree. The
/// grammar reads every other clause as part of a table in FROM.
///
/// @param tokens those that remain
/// @param clauses by the index in `tokens` of their statement's first token
record TransactionClauses(List<SqlToken> tokens, Map<Integer, AsOfClause> clauses) {
  private static final Set<String> VERBS =
      Set.of("select", "with", "table", "values", "begin", "start", "set");

  /// @param writers the offsets in the text of the statements that begin like a query but write
  static TransactionClauses extract(String sql, List<SqlToken> tokens, Set<Integer> writers) {
    boolean any = false;
    for (int i = 0; i < tokens.size() && !any; i++) {
      any = AsOfClause.startsAt(tokens, i);
    }
    if (!any) {
      return new TransactionClauses(tokens, Map.of());
    }
    List<SqlToken> kept = new ArrayList<>();
    Map<Integer, AsOfClause> clauses = new TreeMap<>();
    int from = 0;
    for (int i = 0; i <= tokens.size(); i++) {
      i = RoutineParser.pastBody(tokens, from, i);
      if (i == tokens.size() || tokens.get(i).kind == SEMICOLON) {
        int at = i > from && !writers.contains(tokens.get(from).start) ? sole(tokens, from, i) : -1;
        int rest = from;
        if (at >= 0) {
          AsOfClause clause = AsOfClause.read(sql, tokens, at);
          clauses.put(kept.size(), clause);
          kept.addAll(tokens.subList(from, at));
          rest = clause.next();
        }
        kept.addAll(tokens.subList(rest, Math.min(i + 1, tokens.size())));
        from = i + 1;
      }
    }
    renumber(kept, tokens.size());
    return new TransactionClauses(kept, clauses);
  }

  /// Returns the index of a statement's clause if it applies to the transaction, else -1.
  private static int sole(List<SqlToken> tokens, int from, int to) {
    SqlToken verb = tokens.get(from);
    if (verb.kind != LPAREN && !VERBS.contains(verb.value)) {
      return -1;
    }
    int found = -1;
    int depth = 0;
    for (int i = from; i < to; i++) {
      if (AsOfClause.startsAt(tokens, i)) {
        if (depth > 0 || found >= 0) {
          return -1;
        }
        found = i;
      }
      depth += tokens.get(i).kind == LPAREN ? 1 : tokens.get(i).kind == RPAREN ? -1 : 0;
    }
    return found;
  }

  /// Recomputes token indexes and parenthesis partners for the remaining tokens.
  private static void renumber(List<SqlToken> kept, int before) {
    int[] moved = new int[before];
    for (int i = 0; i < kept.size(); i++) {
      moved[kept.get(i).index] = i;
    }
    for (int i = 0; i < kept.size(); i++) {
      SqlToken token = kept.get(i);
      token.index = i;
      if (token.partner >= 0) {
        token.partner = moved[token.partner];
      }
    }
  }
}
