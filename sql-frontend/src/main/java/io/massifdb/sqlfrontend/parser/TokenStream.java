package io.massifdb.sqlfrontend.parser;

import io.massifdb.expression.memory.Headroom;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.Token;
import io.massifdb.sqlfrontend.parser.generated.TokenManager;
import java.util.List;

/// Feeds one statement's tokens to the generated parser, followed by EOF tokens.
final class TokenStream implements TokenManager {
  private final List<SqlToken> tokens;
  private final int to;
  private int next;

  TokenStream(List<SqlToken> tokens, int from, int to) {
    this.tokens = tokens;
    this.to = to;
    this.next = from;
  }

  @Override
  public Token getNextToken() {
    Work.checkpoint();
    Headroom.requireForStep(next);
    if (next < to) {
      return tokens.get(next++);
    }
    int end = to == 0 ? 0 : tokens.get(to - 1).end;
    SqlToken last = new SqlToken(0, "", "", true, end, end);
    last.index = to;
    return last;
  }
}
