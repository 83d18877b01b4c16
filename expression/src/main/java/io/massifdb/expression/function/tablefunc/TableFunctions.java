package io.massifdb.expression.function.tablefunc;

import static io.massifdb.expression.function.Arguments.integer;
import static io.massifdb.expression.function.Arguments.real;
import static io.massifdb.expression.function.Arguments.text;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.function.math.RandomFunctions;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// The functions of `tablefunc`. Those that return records take the types of their columns from the
/// call.
public final class TableFunctions {
  private TableFunctions() {}

  public static void register(FunctionRegistry registry) {
    registry
        .rows(
            "normal_rand(int4,float8,float8) float8",
            (a, site) -> normal(integer(a, 0), real(a, 1), real(a, 2), site))
        .with(Flag.VOLATILE, Flag.NO_EFFECT, Flag.GATEWAY_ONLY);
    for (String call :
        List.of(
            "crosstab(text)",
            "crosstab(text,int4)",
            "crosstab2(text)",
            "crosstab3(text)",
            "crosstab4(text)")) {
      querying(registry, call, (a, site) -> new Crosstab(site).byPosition(text(a, 0)));
    }
    querying(
        registry,
        "crosstab(text,text)",
        (a, site) -> new Crosstab(site).byCategory(text(a, 0), text(a, 1)));
    for (String order : List.of("", "text,")) {
      for (String delimiter : List.of("", ",text")) {
        querying(
            registry,
            "connectby(text,text,text," + order + "text,int4" + delimiter + ")",
            (a, site) -> ConnectBy.rows(a, !order.isEmpty(), !delimiter.isEmpty(), site));
      }
    }
  }

  /// The query may call volatile functions, so the call counts as volatile too.
  private static void querying(FunctionRegistry registry, String call, Function.SetReturning code) {
    registry.rows(call + " record", code).with(Flag.VOLATILE, Flag.GATEWAY_ONLY);
  }

  /// Whether it is one of those that run a query and return records.
  public static boolean runsQuery(Function function) {
    return Extension.of(function) == Extension.TABLEFUNC
        && function.result().equals(SqlType.RECORD);
  }

  /// Whether the functions of this name need a column definition list.
  public static boolean needsColumns(String name) {
    return name.equals("crosstab") || name.equals("connectby");
  }

  /// The columns of `crosstab2`, `crosstab3` or `crosstab4`.
  public static RowType rowOfTexts(int categories) {
    return RowType.of(
        IntStream.rangeClosed(0, categories)
            .mapToObj(i -> new RowType.Field(i == 0 ? "row_name" : "category_" + i, SqlType.TEXT))
            .toList());
  }

  private static Iterator<Double> normal(
      long count, double mean, double deviation, Function.CallSite site) {
    if (count < 0) {
      throw new SqlException(SqlState.INVALID_PARAMETER_VALUE, "number of rows cannot be negative");
    }
    return LongStream.range(0, count)
        .mapToObj(_ -> mean + deviation * RandomFunctions.normal(site.context()))
        .iterator();
  }
}
