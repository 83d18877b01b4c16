package io.massifdb.expression.datatype.composite;

import static io.massifdb.expression.function.Arguments.small;
import static io.massifdb.expression.function.Arguments.text;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function.CallSite;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.codec.RowCodec;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.eval.DomainChecks;
import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.function.json.JsonParts;
import io.massifdb.expression.function.json.JsonRows;
import io.massifdb.expression.function.system.InputValidation;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Functions that access the fields of rows or build rows from JSON objects. `json_to_record(j) AS
/// t(a int)` runs as `json_populate_record(NULL, j)` with the row type that the query declares.
public final class RecordFunctions {
  private RecordFunctions() {}

  public static void register(FunctionRegistry registry) {
    registry.strict(
        "record_field(record,int4) anyelement",
        (a, _) -> ((RecordValue) Arguments.value(a, 0)).values().get(small(a, 1)));
    registry
        .lax("record_set(record,any,int4) record", RecordFunctions::withField)
        .with(Flag.STABLE);
    registry.strict("*=(record,record) bool", (a, _) -> areIdentical(a));
    registry.strict("*<>(record,record) bool", (a, _) -> !areIdentical(a));
    for (String type : List.of("json", "jsonb")) {
      registry
          .lax(
              type + "_populate_record(anyelement," + type + ") anyelement",
              (a, site) -> a[1] == null ? a[0] : record(text(a, 1), a[0], site))
          .with(Flag.STABLE);
      registry
          .laxRows(
              type + "_populate_recordset(anyelement," + type + ") anyelement",
              (a, site) -> records(a, site, type).iterator())
          .with(Flag.STABLE);
    }
    registry
        .lax("jsonb_populate_record_valid(anyelement,jsonb) bool", RecordFunctions::fits)
        .with(Flag.STABLE)
        .newerThan15();
    // PostgreSQL has ignored the third argument since version 9.4.
    registry
        .lax(
            "json_populate_record(anyelement,json,bool) anyelement",
            (a, site) -> a[1] == null ? a[0] : record(text(a, 1), a[0], site))
        .with(Flag.STABLE)
        .added();
    registry
        .laxRows(
            "json_populate_recordset(anyelement,json,bool) anyelement",
            (a, site) -> records(a, site, "json").iterator())
        .with(Flag.STABLE)
        .added();
  }

  private static boolean areIdentical(@Nullable Object[] a) {
    RecordValue left = (RecordValue) Arguments.value(a, 0);
    RecordValue right = (RecordValue) Arguments.value(a, 1);
    if (left.types().size() != right.types().size()) {
      throw new SqlException(
          SqlState.DATATYPE_MISMATCH,
          "cannot compare record types with different numbers of columns");
    }
    for (int i = 0; i < left.types().size(); i++) {
      SqlType type = left.types().get(i);
      SqlType other = right.types().get(i);
      if (!type.sameKind(other)) {
        throw new SqlException(
            SqlState.DATATYPE_MISMATCH,
            "cannot compare dissimilar column types %s and %s at record column %d"
                .formatted(type.displayName(), other.displayName(), i + 1));
      }
    }
    return RowCodec.areIdentical(left, right);
  }

  /// `SET column.field = value`; a row that is NULL becomes one of NULLs first.
  private static RecordValue withField(@Nullable Object[] a, CallSite site) {
    List<SqlType> types = Objects.requireNonNull(site.result().row()).types();
    List<@Nullable Object> values = new ArrayList<>();
    for (int i = 0; i < types.size(); i++) {
      values.add(a[0] instanceof RecordValue row ? row.values().get(i) : null);
    }
    int field = small(a, 2);
    Object value =
        Casts.cast(a[1], site.arguments().get(1), types.get(field), false, site.context());
    DomainChecks.of(types.get(field)).check(value, site.context());
    values.set(field, value);
    return new RecordValue(types, values);
  }

  private static List<RecordValue> records(@Nullable Object[] a, CallSite site, String type) {
    var _ = rowType(site);
    List<RecordValue> rows = new ArrayList<>();
    if (a[1] == null) {
      return rows;
    }
    if (!JsonParts.isArray(text(a, 1))) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE,
          "cannot call " + type + "_populate_recordset on a non-array");
    }
    for (JsonParts.Part element : JsonParts.of(text(a, 1))) {
      rows.add(record(element.json(), a[0], site));
    }
    return rows;
  }

  private static @Nullable Boolean fits(@Nullable Object[] a, CallSite site) {
    SqlType type = site.arguments().getFirst();
    if (type.row() == null) {
      throw new SqlException(
          SqlState.DATATYPE_MISMATCH,
          "first argument of jsonb_populate_record_valid must be a row type");
    }
    CallSite populating = new CallSite(site.context(), site.arguments(), type);
    if (a[1] == null) {
      return a[0] == null ? null : true;
    }
    return InputValidation.fault(() -> record(text(a, 1), a[0], populating), type, site.context())
        == null;
  }

  private static RowType rowType(CallSite site) {
    RowType type = site.result().row();
    if (type != null) {
      return type;
    }
    throw site.result().equals(SqlType.RECORD)
        ? new SqlException(
                SqlState.FEATURE_NOT_SUPPORTED,
                "could not determine row type for result of json_populate_record")
            .withHint(
                "Provide a non-null record argument, or call the function in FROM with a column"
                    + " definition list.")
        : new SqlException(
            SqlState.DATATYPE_MISMATCH,
            "first argument of json_populate_record must be a row type");
  }

  private static RecordValue record(String json, @Nullable Object base, CallSite site) {
    RecordValue row = new JsonRows(site.context()).row(json, rowType(site), base);
    DomainChecks.of(site.arguments().getFirst()).check(row, site.context());
    return row;
  }
}
