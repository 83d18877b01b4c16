package io.massifdb.expression.datatype;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.kvapi.FormatFeature;

/// Keeps out binary input that a node of the previous release could not read. The types refuse such
/// values when they parse a text, but their binary input knows nothing of the cluster.
public final class NewerValues {
  private NewerValues() {}

  /// Returns the value.
  ///
  /// @throws io.massifdb.expression.SqlException 55000 if it must wait for the end of an upgrade
  public static Object admitted(Object value, SqlType type, EvaluationContext context) {
    if (mayBeNewer(type) && !context.isActive(FormatFeature.POSTGRESQL_18)) {
      // Reading the text reaches each part, however deep it lies.
      var _ = TextParser.parse(TextFormat.format(value, type, context), type, context);
    }
    return value;
  }

  private static boolean mayBeNewer(SqlType type) {
    RowType row = type.row();
    if (row != null) {
      return row.types().stream().anyMatch(NewerValues::mayBeNewer);
    }
    if (type.isArray()) {
      return mayBeNewer(type.elementType());
    }
    var range = type.range();
    return range != null
        ? mayBeNewer(range.subtype())
        : type.kind() == TypeKind.INTERVAL
            || type.kind() == TypeKind.JSONPATH
            || Extension.of(type) == Extension.LTREE;
  }
}
