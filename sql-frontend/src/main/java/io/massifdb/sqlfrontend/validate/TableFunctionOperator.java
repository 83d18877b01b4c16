package io.massifdb.sqlfrontend.validate;

import io.massifdb.expression.function.FunctionLibrary;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.parser.SyntaxNodes;
import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCallBinding;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOperatorBinding;
import org.apache.calcite.sql.SqlTableFunction;
import org.apache.calcite.sql.type.OperandTypes;
import org.apache.calcite.sql.type.ReturnTypes;
import org.apache.calcite.sql.type.SqlReturnTypeInference;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.calcite.sql.validate.SqlValidatorScope;
import org.jspecify.annotations.Nullable;

/// A function of the library in FROM, by its name, behind which [SyntaxNodes#WITH_ORDINALITY] may
/// stand. Every function may stand there; one that returns no set gives one row.
final class TableFunctionOperator extends SqlFunction implements SqlTableFunction {
  TableFunctionOperator(String name) {
    super(
        name,
        SqlKind.OTHER_FUNCTION,
        ReturnTypes.ARG0,
        null,
        OperandTypes.VARIADIC,
        SqlFunctionCategory.USER_DEFINED_FUNCTION);
  }

  /// Whether WITH ORDINALITY was written.
  boolean countsRows() {
    return getName().endsWith(SyntaxNodes.WITH_ORDINALITY);
  }

  /// The function behind LATERAL and TABLE; null when there is something else.
  static @Nullable TableFunctionOperator in(SqlNode from) {
    SqlNode node = from;
    while (node.getKind() == SqlKind.LATERAL || node.getKind() == SqlKind.COLLECTION_TABLE) {
      node = ((SqlCall) node).operand(0);
    }
    return node instanceof SqlCall call
            && call.getOperator() instanceof TableFunctionOperator function
        ? function
        : null;
  }

  /// Whether a row of it is one value, and not a row of a single field.
  boolean givesValues() {
    return !getName().contains("_populate_record")
        && FunctionLibrary.functions(getName()).stream()
            .noneMatch(
                entry -> entry.result().kind() == TypeKind.RECORD && entry.arguments().size() == 1);
  }

  /// Whether its one column takes the name of the table.
  boolean isCalledAsTable(RelDataType row) {
    List<String> columns = row.getFieldNames();
    return FunctionColumns.isCalledAsTable(
        getName().replace(SyntaxNodes.WITH_ORDINALITY, ""),
        countsRows() ? columns.subList(0, columns.size() - 1) : columns);
  }

  @Override
  public RelDataType deriveType(SqlValidator validator, SqlValidatorScope scope, SqlCall call) {
    ((QueryValidator) validator).typing().tableFunction(scope, call);
    return validator.getTypeFactory().createSqlType(SqlTypeName.CURSOR);
  }

  @Override
  public SqlReturnTypeInference getRowTypeInference() {
    return this::rowType;
  }

  private RelDataType rowType(SqlOperatorBinding binding) {
    SqlCallBinding call = (SqlCallBinding) binding;
    return ((QueryValidator) call.getValidator())
        .typing()
        .tableFunction(call.getScope(), call.getCall());
  }
}
