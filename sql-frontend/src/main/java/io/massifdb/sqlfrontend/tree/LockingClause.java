package io.massifdb.sqlfrontend.tree;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.parser.QueryParser;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWith;

/// `FOR UPDATE [OF a, b] [NOWAIT | SKIP LOCKED]` and its kin. Calcite's trees have no place for the
/// clause, so the names in FROM that it means become [LockedName]s, also those of queries in FROM.
public final class LockingClause {
  private final RowLock lock;

  /// Behind OF; empty means all.
  private final List<SqlIdentifier> named;

  private final Set<String> met = new HashSet<>();

  private LockingClause(RowLock lock, List<SqlIdentifier> named) {
    this.lock = lock;
    this.named = named;
  }

  /// Reads what follows FOR.
  public static LockingClause read(QueryParser in) throws ParseException {
    RowLock.Strength strength = strength(in);
    List<SqlIdentifier> named = new ArrayList<>();
    if (in.accept("of")) {
      do {
        named.add(in.CompoundIdentifier());
      } while (in.accept(QueryParser.COMMA));
    }
    RowLock.Wait wait = RowLock.Wait.BLOCK;
    if (in.accept("nowait")) {
      wait = RowLock.Wait.NOWAIT;
    } else if (in.accept("skip", "locked")) {
      wait = RowLock.Wait.SKIP_LOCKED;
    }
    return new LockingClause(new RowLock(strength, wait), named);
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

  /// @throws SqlException 0A000 when the query's rows are not those of tables, 42P01 when OF names
  ///   what is not in its FROM
  public void applyTo(SqlNode query) {
    mark(query, named.isEmpty());
    for (SqlIdentifier name : named) {
      if (!met.contains(name.names.getLast())) {
        throw new SqlException(
                SqlState.UNDEFINED_TABLE,
                "relation \""
                    + name
                    + "\" in "
                    + lock.clause()
                    + " clause not found in FROM clause")
            .withPosition(name.getParserPosition().getColumnNum());
      }
    }
  }

  private void mark(SqlNode query, boolean all) {
    switch (query) {
      case SqlOrderBy order -> mark(order.query, all);
      case SqlWith with -> mark(with.body, all);
      case SqlSelect select -> {
        refuse(select.isDistinct() || DistinctOn.is(select), "DISTINCT clause");
        refuse(select.getGroup() != null, "GROUP BY clause");
        refuse(select.getHaving() != null, "HAVING clause");
        if (select.getFrom() != null) {
          select.setFrom(item(select.getFrom(), all));
        }
      }
      case SqlCall call
          when call.getKind() == SqlKind.EXPLICIT_TABLE || call.getKind() == SqlKind.LATERAL ->
          call.setOperand(0, item(call.operand(0), all));
      default -> refuse(query.isA(SqlKind.SET_QUERY), "UNION/INTERSECT/EXCEPT");
    }
  }

  private SqlNode item(SqlNode item, boolean all) {
    switch (item) {
      case SqlIdentifier name -> {
        return all || isNamed(name) ? LockedName.byClause(name, lock) : name;
      }
      case SqlJoin join -> {
        join.setLeft(item(join.getLeft(), all));
        join.setRight(item(join.getRight(), all));
      }
      case SqlCall as when as.getKind() == SqlKind.AS -> {
        if (all || isNamed(as.operand(1))) {
          as.setOperand(0, item(as.operand(0), true));
        }
      }
      default -> mark(item, all);
    }
    return item;
  }

  private boolean isNamed(SqlIdentifier alias) {
    met.add(alias.names.getLast());
    return named.stream().anyMatch(name -> name.names.getLast().equals(alias.names.getLast()));
  }

  private void refuse(boolean present, String what) {
    if (present) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, lock.clause() + " is not allowed with " + what);
    }
  }
}
