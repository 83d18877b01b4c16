package io.massifdb.sqlengine.execution.nested;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.pgwire.DivertedResult;
import io.massifdb.pgwire.ResultSink.Column;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Captures the output that a nested command would have sent to the client.
final class CommandResult implements DivertedResult {
  private final List<List<@Nullable String>> rows = new ArrayList<>();
  private @Nullable List<Column> columns;
  private String tag = "";

  @Override
  public void columns(List<Column> described) {
    columns = described;
  }

  @Override
  public void row(List<@Nullable String> values) {
    Headroom.requireNext(rows.size());
    rows.add(values);
  }

  @Override
  public void complete(String given) {
    tag = given;
  }

  Outcome deliver(RowSink sink, EvaluationContext evaluation) {
    List<Column> described = columns;
    if (described == null) {
      String last = tag.substring(tag.lastIndexOf(' ') + 1);
      return new Outcome(last.matches("\\d+") ? Long.parseLong(last) : 0, tag, null);
    }
    for (int i = 0; i < Math.min(rows.size(), sink.wanted()); i++) {
      @Nullable Object[] row = new @Nullable Object[described.size()];
      for (int column = 0; column < row.length; column++) {
        String text = rows.get(i).get(column);
        row[column] =
            text == null ? null : TextParser.parse(text, described.get(column).type(), evaluation);
      }
      if (!sink.row(described, row)) {
        break;
      }
    }
    return new Outcome(rows.size(), tag, described);
  }
}
