package io.massifdb.expression.datatype.ltree;

import io.massifdb.expression.Limits;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.text.SearchedText;
import io.massifdb.kvapi.admission.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;

/// An `ltxtquery`: a condition on the labels of a path, wherever they stand.
sealed interface LabelQuery {
  record Word(LabelPattern pattern) implements LabelQuery {}

  record Not(LabelQuery operand) implements LabelQuery {}

  record Chain(boolean all, List<LabelQuery> operands) implements LabelQuery {}

  static LabelQuery parse(String text) {
    Reader reader = new Reader(text);
    LabelQuery query = reader.chain(false, 0);
    if (!text.substring(reader.at).isBlank()) {
      throw Reader.syntaxError();
    }
    return query;
  }

  default boolean matches(List<String> labels) {
    Work.checkpoint();
    return switch (this) {
      case Word it -> Each.any(labels, it.pattern()::matches);
      case Not it -> !it.operand().matches(labels);
      case Chain it ->
          Each.any(it.operands(), each -> each.matches(labels) != it.all()) != it.all();
    };
  }

  /// PostgreSQL puts every OR but the outermost in parentheses.
  default String text(boolean outermost) {
    return switch (this) {
      case Word it -> it.pattern().toString();
      case Not it ->
          it.operand() instanceof Word
              ? "!" + it.operand().text(true)
              : "!( " + it.operand().text(true) + " )";
      case Chain it when it.all() ->
          String.join(" & ", LongLoop.map(it.operands(), each -> each.text(false)));
      case Chain it -> {
        int inner = it.operands().size() - 2;
        List<String> texts = Each.map(it.operands(), each -> each.text(false));
        String text =
            "( ".repeat(inner)
                + texts.getFirst()
                + " | "
                + String.join(" ) | ", texts.subList(1, texts.size()));
        yield outermost ? text : "( " + text + " )";
      }
    };
  }

  final class Reader {
    private final String text;
    private final LongLoop loop = new LongLoop();
    private int at;

    private Reader(String text) {
      this.text = text;
    }

    private static SqlException syntaxError() {
      return new SqlException(SqlState.SYNTAX_ERROR, "ltxtquery syntax error");
    }

    private boolean accept(String symbol) {
      loop.turn();
      while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
        LongLoop.turn(at++);
      }
      boolean found = text.startsWith(symbol, at);
      at += found ? 1 : 0;
      return found;
    }

    private LabelQuery chain(boolean all, int depth) {
      List<LabelQuery> operands = new ArrayList<>();
      do {
        // The text of a chain of OR nests.
        int below = all ? depth : depth + operands.size();
        operands.add(all ? operand(below) : chain(true, below));
      } while (accept(all ? "&" : "|"));
      return operands.size() == 1 ? operands.getFirst() : new Chain(all, operands);
    }

    private LabelQuery operand(int depth) {
      if (depth > Limits.PARENTHESES) {
        throw Limits.tooDeep("Operators of an ltxtquery", Limits.PARENTHESES);
      }
      if (accept("!")) {
        return new Not(operand(depth + 1));
      }
      if (accept("(")) {
        LabelQuery inner = chain(false, depth + 1);
        if (!accept(")")) {
          throw syntaxError();
        }
        return inner;
      }
      Matcher word =
          LabelPattern.WITH_FLAGS.matcher(SearchedText.of(text)).region(at, text.length());
      if (!word.lookingAt()) {
        throw syntaxError();
      }
      at = word.end();
      return new Word(LabelPattern.of(word));
    }
  }
}
