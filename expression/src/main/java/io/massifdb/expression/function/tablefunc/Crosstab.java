package io.massifdb.expression.function.tablefunc;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.call.RoutinePort;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// One call of `crosstab`. It makes one row of each run of rows that begin with the same name.
final class Crosstab {
  private static final String SOURCE = "source data";

  private final ResultRows result;
  private final RoutinePort queries;

  /// The row being filled, which is empty before the first.
  private @Nullable String[] current = {};

  private int filled;

  Crosstab(Function.CallSite site) {
    this.result = new ResultRows("crosstab", site);
    this.queries = site.context().routines();
  }

  /// Fills the columns from left to right, whatever the categories are.
  Iterator<RecordValue> byPosition(String sql) {
    queries.query(
        sql,
        (types, row) -> {
          if (current.length == 0) {
            requireSameTypes(types);
          }
          if (startsRow(result.text(row[0], types.getFirst()))) {
            filled = 1;
          }
          if (filled < current.length) {
            current[filled++] = result.text(row[2], types.get(2));
          }
        });
    return finished();
  }

  private void requireSameTypes(List<SqlType> source) {
    if (source.size() != 3) {
      throw result.invalidQuery(
          SOURCE, "The query must return 3 columns: row_name, category, and value.");
    }
    requireTwoColumns();
    result.requireType(0, source.getFirst(), "row_name datatype", "");
    for (int i = 1; i < result.width(); i++) {
      result.requireType(i, source.get(2), "value datatype", " in column " + (i + 1));
    }
  }

  private void requireTwoColumns() {
    if (result.width() < 2) {
      throw result.invalid("Return row must have at least two columns.");
    }
  }

  /// Puts each value into the column of its category. Columns between the name and the category are
  /// copied from the first row of a run.
  Iterator<RecordValue> byCategory(String sql, String categoriesSql) {
    requireTwoColumns();
    Map<String, Integer> categories = categories(categoriesSql);
    queries.query(
        sql,
        (types, row) -> {
          int leading = types.size() - 2;
          if (current.length == 0) {
            requireShape(leading, categories.size());
          }
          if (startsRow(result.text(row[0], types.getFirst()))) {
            for (int i = 1; i < leading; i++) {
              current[i] = result.text(row[i], types.get(i));
            }
          }
          Integer place = categories.get(result.text(row[leading], types.get(leading)));
          if (place != null) {
            current[leading + place] = result.text(row[leading + 1], types.getLast());
          }
        });
    return finished();
  }

  private void requireShape(int leading, int categories) {
    if (categories == 0) {
      throw new SqlException(
          SqlState.CARDINALITY_VIOLATION, "crosstab categories query must return at least one row");
    }
    if (leading < 1) {
      throw result.invalidQuery(
          SOURCE, "The query must return at least 3 columns: row_name, category, and value.");
    }
    result.requireWidth(leading + categories);
  }

  private Map<String, Integer> categories(String sql) {
    Map<String, Integer> places = new HashMap<>();
    queries.query(
        sql,
        (types, row) -> {
          if (types.size() != 1) {
            throw result.invalidQuery("categories", "The query must return one column.");
          }
          String name = result.text(row[0], types.getFirst());
          if (name == null) {
            throw new SqlException(
                SqlState.NULL_VALUE_NOT_ALLOWED, "crosstab category value must not be null");
          }
          Headroom.requireNext(places.size());
          if (places.putIfAbsent(name, places.size()) != null) {
            throw new SqlException(SqlState.DUPLICATE_OBJECT, "duplicate category name");
          }
        });
    return places;
  }

  /// Begins the next row unless the current one has this name.
  private boolean startsRow(@Nullable String name) {
    if (current.length > 0 && Objects.equals(name, current[0])) {
      return false;
    }
    flush();
    current = new String[result.width()];
    current[0] = name;
    return true;
  }

  private void flush() {
    if (current.length > 0) {
      result.add(current);
    }
  }

  private Iterator<RecordValue> finished() {
    flush();
    return result.iterator();
  }
}
