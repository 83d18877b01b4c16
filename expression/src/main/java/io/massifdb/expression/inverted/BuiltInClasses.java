package io.massifdb.expression.inverted;

import io.massifdb.expression.function.json.JsonTerms;
import io.massifdb.expression.range.RangeType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.List;
import java.util.function.Predicate;

/// The operator classes of jsonb, arrays and ranges.
final class BuiltInClasses {
  private BuiltInClasses() {}

  static List<OperatorClass> classes() {
    Predicate<SqlType> jsonb = type -> type.kind() == TypeKind.JSONB;
    Predicate<SqlType> range = type -> isRange(type, false);
    TermScheme ranges = new RangeTerms();
    return List.of(
        new OperatorClass("jsonb_ops", "gin", true, "", "jsonb", jsonb, new JsonTerms(true)),
        new OperatorClass("jsonb_path_ops", "gin", false, "", "jsonb", jsonb, new JsonTerms(false)),
        new OperatorClass(
            "array_ops", "gin", true, "", "anyarray", ArrayTerms::accepts, new ArrayTerms()),
        new OperatorClass("range_ops", "gist", true, "", "anyrange", range, ranges),
        new OperatorClass("range_ops", "spgist", true, "", "anyrange", range, ranges),
        new OperatorClass("range_inclusion_ops", "brin", true, "", "anyrange", range, ranges),
        new OperatorClass(
            "multirange_ops",
            "gist",
            true,
            "",
            "anymultirange",
            type -> isRange(type, true),
            ranges));
  }

  private static boolean isRange(SqlType type, boolean multirange) {
    RangeType ranges = RangeType.of(type);
    return ranges != null && ranges.isMultirange() == multirange;
  }
}
