package io.massifdb.sqlfrontend.parser;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.LockingClause;
import io.massifdb.sqlfrontend.tree.QueryBody;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import io.massifdb.sqlfrontend.tree.RowLock;
import io.massifdb.sqlfrontend.tree.WindowSpec;
import io.massifdb.sqlfrontend.tree.With;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Puts the clauses of a query together, and reads those that are easier to read by hand.
final class QueryClauses {
  private static final SqlState WINDOWING_ERROR = new SqlState("42P20");

  private QueryClauses() {}

  /// `(… LIMIT 1) ORDER BY …`: the parentheses mean nothing, so no clause may stand twice.
  static QueryExpr merged(QueryExpr inner, QueryExpr outer) {
    if (inner.with() != null && outer.with() != null) {
      return outer.withBody(
          new QueryBody.SetOperation(
              QueryBody.SetOperation.Kind.UNION, true, List.of(inner), inner.position()));
    }
    if (!inner.order().isEmpty() && !outer.order().isEmpty()) {
      throw twice("ORDER BY");
    }
    List<LockingClause> locks = new ArrayList<>(inner.locks());
    locks.addAll(outer.locks());
    QueryExpr query =
        new QueryExpr(
            inner.with() == null ? outer.with() : inner.with(),
            inner.body(),
            inner.order().isEmpty() ? outer.order() : inner.order(),
            once(inner.offset(), outer.offset(), "OFFSET"),
            once(inner.limit(), outer.limit(), "LIMIT"),
            inner.withTies() || outer.withTies(),
            locks);
    if (query.withTies() && query.order().isEmpty()) {
      throw new SqlException(
          SqlState.SYNTAX_ERROR, "WITH TIES cannot be specified without ORDER BY clause");
    }
    return query;
  }

  private static @Nullable Expr once(@Nullable Expr inner, @Nullable Expr outer, String clause) {
    if (inner != null && outer != null) {
      throw twice(clause);
    }
    return inner == null ? outer : inner;
  }

  private static SqlException twice(String clause) {
    return new SqlException(SqlState.SYNTAX_ERROR, "multiple " + clause + " clauses not allowed");
  }

  /// Reads what follows FOR.
  static LockingClause locking(QueryParser in) throws ParseException {
    RowLock.Strength strength = strength(in);
    List<SqlIdentifier> tables = new ArrayList<>();
    if (in.accept("of")) {
      do {
        tables.add(in.CompoundIdentifier());
      } while (in.accept(QueryParser.COMMA));
    }
    RowLock.Wait wait = RowLock.Wait.BLOCK;
    if (in.accept("nowait")) {
      wait = RowLock.Wait.NOWAIT;
    } else if (in.accept("skip", "locked")) {
      wait = RowLock.Wait.SKIP_LOCKED;
    }
    return new LockingClause(new RowLock(strength, wait), tables);
  }

  private static RowLock.Strength strength(QueryParser in) {
    if (in.accept("no", "key")) {
      in.expect("update");
      return RowLock.Strength.NO_KEY_UPDATE;
    }
    if (in.accept("key", "share")) {
      return RowLock.Strength.KEY_SHARE;
    }
    if (in.accept("share")) {
      return RowLock.Strength.SHARE;
    }
    in.expect("update");
    return RowLock.Strength.UPDATE;
  }

  static With.@Nullable Search search(QueryParser in) throws ParseException {
    if (!in.accept("search")) {
      return null;
    }
    boolean depthFirst = in.accept("depth");
    if (!depthFirst) {
      in.expect("breadth");
    }
    in.expect("first");
    in.expect("by");
    return new With.Search(depthFirst, keys(in), in.SimpleIdentifier().getSimple());
  }

  static With.@Nullable Cycle cycle(QueryParser in) throws ParseException {
    if (!in.accept("cycle")) {
      return null;
    }
    List<String> keys = keys(in);
    String mark = in.SimpleIdentifier().getSimple();
    Expr yes = new Expr.Literal(Expr.Literal.Kind.BOOLEAN, "true", 0);
    Expr no = new Expr.Literal(Expr.Literal.Kind.BOOLEAN, "false", 0);
    if (in.accept("to")) {
      yes = in.signedOperand();
      in.expect("default");
      no = in.signedOperand();
    }
    in.expect("using");
    return new With.Cycle(keys, mark, yes, no, in.SimpleIdentifier().getSimple());
  }

  /// Reads the column list and the SET after it.
  private static List<String> keys(QueryParser in) throws ParseException {
    List<String> keys = new ArrayList<>();
    do {
      keys.add(in.SimpleIdentifier().getSimple());
    } while (in.accept(QueryParser.COMMA));
    in.expect("set");
    return keys;
  }

  /// Reads a frame from the word ROWS, RANGE or GROUPS on.
  static WindowSpec.Frame frame(QueryParser in) throws ParseException {
    WindowSpec.Unit unit = WindowSpec.Unit.valueOf(in.next().value.toUpperCase(Locale.ROOT));
    boolean between = in.accept("between");
    WindowSpec.Bound lower = bound(in);
    WindowSpec.Bound upper = new WindowSpec.Bound(WindowSpec.Bound.Kind.CURRENT_ROW, null);
    if (between) {
      in.expect(QueryParser.AND);
      upper = bound(in);
    }
    if (lower.kind() == WindowSpec.Bound.Kind.UNBOUNDED_FOLLOWING) {
      throw frameError("frame start cannot be UNBOUNDED FOLLOWING");
    }
    if (upper.kind() == WindowSpec.Bound.Kind.UNBOUNDED_PRECEDING) {
      throw frameError("frame end cannot be UNBOUNDED PRECEDING");
    }
    if (upper.kind().compareTo(lower.kind()) < 0) {
      String start = lower.kind() == WindowSpec.Bound.Kind.FOLLOWING ? "following" : "current";
      throw frameError(
          "frame starting from %s row cannot %s"
              .formatted(start, between ? "have preceding rows" : "end with current row"));
    }
    return new WindowSpec.Frame(unit, lower, upper, exclusion(in));
  }

  private static SqlException frameError(String message) {
    return new SqlException(WINDOWING_ERROR, message);
  }

  private static WindowSpec.Bound bound(QueryParser in) throws ParseException {
    if (in.accept("unbounded", "preceding")) {
      return new WindowSpec.Bound(WindowSpec.Bound.Kind.UNBOUNDED_PRECEDING, null);
    }
    if (in.accept("unbounded", "following")) {
      return new WindowSpec.Bound(WindowSpec.Bound.Kind.UNBOUNDED_FOLLOWING, null);
    }
    if (in.accept("current", "row")) {
      return new WindowSpec.Bound(WindowSpec.Bound.Kind.CURRENT_ROW, null);
    }
    Expr offset = in.Expression();
    if (in.accept("preceding")) {
      return new WindowSpec.Bound(WindowSpec.Bound.Kind.PRECEDING, offset);
    }
    in.expect("following");
    return new WindowSpec.Bound(WindowSpec.Bound.Kind.FOLLOWING, offset);
  }

  private static WindowSpec.Exclusion exclusion(QueryParser in) {
    if (!in.accept("exclude") || in.accept("no", "others")) {
      return WindowSpec.Exclusion.NO_OTHERS;
    }
    if (in.accept("current", "row")) {
      return WindowSpec.Exclusion.CURRENT_ROW;
    }
    if (in.accept("ties")) {
      return WindowSpec.Exclusion.TIES;
    }
    in.expect("group");
    return WindowSpec.Exclusion.GROUP;
  }
}
