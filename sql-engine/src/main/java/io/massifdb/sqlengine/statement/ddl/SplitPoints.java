package io.massifdb.sqlengine.statement.ddl;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.KeyColumn;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.transaction.context.SearchPath;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The keys of `ALTER TABLE t SPLIT AT VALUES (...)` and of `UNSPLIT`: leading columns of the
/// primary key, constants only.
final class SplitPoints {
  private final SearchPath searchPath;
  private final PlanExecutor executor;

  SplitPoints(SearchPath searchPath, PlanExecutor executor) {
    this.searchPath = searchPath;
    this.executor = executor;
  }

  List<Key> of(Ddl.Alter alter) {
    TableDescriptor table = searchPath.table(alter.name());
    IndexLayout primary = TableLayout.of(table, "").primary();
    List<Key> keys = new ArrayList<>();
    Class<?> kind = alter.actions().getFirst().getClass();
    for (Ddl.AlterAction action : alter.actions()) {
      if (action.getClass() != kind) {
        throw new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED, "SPLIT AT cannot be combined with other actions");
      }
      for (List<Expr> point : points(action)) {
        keys.add(key(table, primary, point));
      }
    }
    return keys;
  }

  KeySpan all(Ddl.Alter alter) {
    return searchPath.table(alter.name()).storageId().span();
  }

  private static List<List<Expr>> points(Ddl.AlterAction action) {
    if (action instanceof Ddl.AlterAction.SplitAt(var points)) {
      return points;
    }
    if (action instanceof Ddl.AlterAction.Unsplit(var points)) {
      return points;
    }
    throw new SqlException(
        SqlState.FEATURE_NOT_SUPPORTED, "SPLIT AT cannot be combined with other actions");
  }

  private Key key(TableDescriptor table, IndexLayout primary, List<Expr> point) {
    List<KeyColumn> columns = primary.keyColumns();
    if (point.size() > columns.size()) {
      throw new SqlException(
          SqlState.SYNTAX_ERROR,
          "a split point has %d values but the primary key has %d columns"
              .formatted(point.size(), columns.size()));
    }
    List<@Nullable Object> values = new ArrayList<>();
    for (int i = 0; i < point.size(); i++) {
      values.add(
          TextParser.parse(
              text(point.get(i)), columns.get(i).type(), executor.evaluation(List.of())));
    }
    return new Key(
        KeyCodec.encode(
            table.storageId(), table.primary().id(), columns.subList(0, values.size()), values));
  }

  private static String text(Expr node) {
    if (node instanceof Expr.Literal literal && literal.kind() != Expr.Literal.Kind.NULL) {
      return literal.text();
    }
    throw new SqlException(
        SqlState.FEATURE_NOT_SUPPORTED, "split points must be constants and must not be null");
  }
}
