package io.massifdb.expression.function.tablefunc;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.eval.DomainChecks;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Collects the result of a call. As in PostgreSQL, values get from the query's types to those of
/// the column definition list through their text.
final class ResultRows {
  private final String function;
  private final List<SqlType> types;
  private final EvaluationContext context;
  private final DomainChecks domains;
  private final List<RecordValue> rows = new ArrayList<>();

  ResultRows(String function, Function.CallSite site) {
    RowType row = site.result().row();
    if (row == null) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "function returning record called in context that cannot accept type record");
    }
    this.function = function;
    this.types = row.types();
    this.context = site.context();
    this.domains = DomainChecks.ofParts(site.result());
  }

  int width() {
    return types.size();
  }

  int size() {
    return rows.size();
  }

  SqlType type(int column) {
    return types.get(column);
  }

  @Nullable String text(@Nullable Object value, SqlType type) {
    return value == null ? null : TextFormat.format(value, type, context);
  }

  void add(@Nullable String[] texts) {
    @Nullable Object[] values = new Object[texts.length];
    for (int i = 0; i < values.length; i++) {
      values[i] = Casts.cast(texts[i], SqlType.TEXT, types.get(i), false, context);
    }
    RecordValue row = new RecordValue(types, Arrays.asList(values));
    domains.check(row, context);
    Headroom.requireNext(rows.size());
    rows.add(row);
  }

  Iterator<RecordValue> iterator() {
    return rows.iterator();
  }

  void requireWidth(int wanted) {
    if (width() != wanted) {
      throw invalid("Return row must have %d columns, not %d.".formatted(wanted, width()));
    }
  }

  /// Requires that a column has the type of the query's.
  ///
  /// @param what how the message calls the two types
  /// @param suffix ends the message
  void requireType(int column, SqlType source, String what, String suffix) {
    SqlType wanted = type(column).base();
    if (!wanted.sameKind(source)
        || (wanted.precision() >= 0
            && !wanted.withCollation(null).equals(source.withCollation(null)))) {
      throw invalid(
          "Source %s %s does not match return %s %s%s."
              .formatted(what, source.sqlName(), what, wanted.sqlName(), suffix));
    }
  }

  SqlException invalid(String detail) {
    return new SqlException(SqlState.DATATYPE_MISMATCH, "invalid " + function + " return type")
        .withDetail(detail);
  }

  /// @param role of the query in the call
  SqlException invalidQuery(String role, String detail) {
    return new SqlException(
            SqlState.INVALID_PARAMETER_VALUE, "invalid " + function + " " + role + " query")
        .withDetail(detail);
  }
}
