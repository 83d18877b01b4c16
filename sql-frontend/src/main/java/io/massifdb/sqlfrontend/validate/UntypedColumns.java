package io.massifdb.sqlfrontend.validate;

import io.massifdb.expression.type.CommonType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.TypeNameSpec;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.validate.SqlValidatorScope;
import org.jspecify.annotations.Nullable;

/// Strings among the values of a column take the type of the others: `VALUES (now()), ('today')`,
/// `SELECT 1 UNION SELECT '2'`. So do parameters. Calcite would take them for text.
final class UntypedColumns {
  private final QueryValidator validator;
  private final SqlValidatorScope scope;

  UntypedColumns(QueryValidator validator, SqlValidatorScope scope) {
    this.validator = validator;
    this.scope = scope;
  }

  /// The rows of VALUES are changed in place.
  void ofValues(SqlCall values) {
    int width = ((SqlCall) values.operand(0)).operandCount();
    for (int column = 0; column < width; column++) {
      boolean strings = false;
      for (SqlNode row : values.getOperandList()) {
        strings |= isUntyped(((SqlCall) row).operand(column));
      }
      if (strings) {
        convert(values, column);
      }
    }
  }

  private void convert(SqlCall values, int column) {
    List<SqlType> types = new ArrayList<>();
    for (SqlNode row : values.getOperandList()) {
      types.add(validator.typing().operandType(scope, ((SqlCall) row).operand(column)));
    }
    SqlType common = typeOfOthers(types);
    for (SqlNode row : values.getOperandList()) {
      SqlNode value = ((SqlCall) row).operand(column);
      if (common != null && isUntyped(value)) {
        ((SqlCall) row).setOperand(column, cast(value, common));
      }
    }
  }

  /// Null when nothing but text comes out.
  private static @Nullable SqlType typeOfOthers(List<SqlType> types) {
    if (types.stream()
        .allMatch(type -> type.equals(SqlType.UNKNOWN) || type.equals(SqlType.TEXT))) {
      return null;
    }
    return CommonType.of(types);
  }

  private static SqlNode cast(SqlNode value, SqlType type) {
    SqlParserPos pos = value.getParserPosition();
    return SqlStdOperatorTable.CAST.createCall(
        pos, value, TypeNameSpec.of(type.withoutModifiers(), pos));
  }

  /// The select lists below a set operation, changed in place before they are validated.
  ///
  /// @param others the types of the columns of the other side
  void ofSelect(SqlNode query, List<SqlType> others) {
    if (!(query instanceof SqlSelect select)) {
      return;
    }
    SqlNodeList items = select.getSelectList();
    for (int i = 0; i < Math.min(items.size(), others.size()); i++) {
      SqlNode item = items.get(i);
      if (isString(item) && typeOfOthers(List.of(others.get(i))) != null) {
        ((SqlCall) item).setOperand(0, cast(((SqlCall) item).operand(0), others.get(i)));
      }
    }
  }

  boolean hasStrings(SqlNode query) {
    return query instanceof SqlSelect select
        && select.getSelectList().stream().anyMatch(this::isString);
  }

  private boolean isString(SqlNode item) {
    return item.getKind() == SqlKind.AS && isUntyped(((SqlCall) item).operand(0));
  }

  private boolean isUntyped(SqlNode value) {
    return value instanceof SqlCharStringLiteral
        || (value instanceof SqlDynamicParam parameter
            && validator.parameters().known(parameter.getIndex()) == null);
  }
}
