package io.massifdb.expression.function.tablefunc;

import static io.massifdb.expression.function.Arguments.integer;
import static io.massifdb.expression.function.Arguments.text;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.call.RoutinePort;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.kvapi.admission.Work;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/// One call of `connectby`. It walks a tree depth first, with one query for the children of each
/// node. As in PostgreSQL, the names in the arguments are pasted into that query as they are.
final class ConnectBy {
  private record Node(@Nullable String key, @Nullable String parent, int level) {}

  private final ResultRows result;
  private final RoutinePort queries;

  /// The query for the children, before and behind the parent's key.
  private final String head;

  private final String tail;
  private final boolean numbered;

  /// Null if the branch is not shown.
  private final @Nullable String delimiter;

  private ConnectBy(
      @Nullable Object[] a, boolean ordered, boolean withBranch, Function.CallSite site) {
    this.result = new ResultRows("connectby", site);
    this.queries = site.context().routines();
    this.head =
        "SELECT %2$s, %3$s FROM %1$s WHERE %3$s = ".formatted(text(a, 0), text(a, 1), text(a, 2));
    this.tail =
        " AND %1$s IS NOT NULL AND %1$s <> %2$s".formatted(text(a, 1), text(a, 2))
            + (ordered ? " ORDER BY " + text(a, 3) : "");
    this.numbered = ordered;
    this.delimiter = withBranch ? text(a, a.length - 1) : null;
  }

  static Iterator<RecordValue> rows(
      @Nullable Object[] a, boolean ordered, boolean withBranch, Function.CallSite site) {
    ConnectBy call = new ConnectBy(a, ordered, withBranch, site);
    call.requireColumns();
    int start = ordered ? 4 : 3;
    return call.walk(text(a, start), integer(a, start + 1));
  }

  private void requireColumns() {
    result.requireWidth(3 + (delimiter == null ? 0 : 1) + (numbered ? 1 : 0));
    requireColumn(2, "depth", SqlType.INT4);
    if (delimiter != null) {
      requireColumn(3, "branch", SqlType.TEXT);
    }
    if (numbered) {
      requireColumn(result.width() - 1, "serial", SqlType.INT4);
    }
  }

  private void requireColumn(int column, String meaning, SqlType type) {
    if (!result.type(column).sameKind(type)) {
      throw result.invalid(
          "%s return column (%s) must be type %s."
              .formatted(
                  List.of("Third", "Fourth", "Fifth").get(column - 2),
                  meaning,
                  type.displayName()));
    }
  }

  /// @param depthMax the last level; unlimited unless positive
  private Iterator<RecordValue> walk(String start, long depthMax) {
    Deque<Node> waiting = new ArrayDeque<>(List.of(new Node(start, null, 0)));
    SequencedSet<String> branch = new LinkedHashSet<>();
    while (!waiting.isEmpty()) {
      Work.checkpoint();
      Node node = waiting.pop();
      while (branch.size() > node.level()) {
        branch.removeLast();
      }
      String key = node.key();
      if (key != null && !branch.add(key)) {
        throw new SqlException(new SqlState("42P19"), "infinite recursion detected");
      }
      add(node, branch);
      if (key != null && (depthMax <= 0 || node.level() < depthMax)) {
        children(key, node.level() + 1).reversed().forEach(waiting::push);
      }
    }
    return result.iterator();
  }

  private void add(Node node, SequencedSet<String> branch) {
    @Nullable String[] row = new String[result.width()];
    row[0] = node.key();
    row[1] = node.parent();
    row[2] = Integer.toString(node.level());
    if (delimiter != null) {
      Headroom.require(2L * branch.size() * delimiter.length());
      row[3] = String.join(delimiter, branch);
    }
    if (numbered) {
      row[row.length - 1] = Integer.toString(result.size() + 1);
    }
    result.add(row);
  }

  private List<Node> children(String parent, int level) {
    List<Node> children = new ArrayList<>();
    queries.query(
        head + Quoting.literal(parent) + tail,
        (types, row) -> {
          if (types.size() < 2) {
            throw result.invalidQuery("source data", "The query must return at least two columns.");
          }
          result.requireType(0, types.get(0), "key type", "");
          result.requireType(1, types.get(1), "parent key type", "");
          Headroom.requireNext(children.size());
          children.add(
              new Node(
                  result.text(row[0], types.get(0)), result.text(row[1], types.get(1)), level));
        });
    return children;
  }
}
