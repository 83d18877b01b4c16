package io.massifdb.sqlfrontend.validate;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.function.FunctionLibrary;
import io.massifdb.expression.type.Casts;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.parser.ColumnNames;
import io.massifdb.sqlfrontend.parser.SyntaxNodes;
import io.massifdb.sqlfrontend.validate.CallTyping.Meaning;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;

/// The types of whole rows and of their fields.
final class RowTyping {
  private RowTyping() {}

  static Meaning wholeRow(SyntaxNodes.WholeRowOperator row, List<SqlType> types) {
    List<RowType.Field> fields = new ArrayList<>();
    for (int i = 0; i < types.size(); i++) {
      fields.add(new RowType.Field(ColumnNames.shown(row.fields().get(i)), types.get(i)));
    }
    return new Meaning(types, SqlType.row(RowType.of(fields)), null);
  }

  /// The rows of a function as an array know the names of their fields.
  static Meaning withFields(Meaning meaning, String function) {
    SqlType element = meaning.result().element();
    if (element == null || element.kind() != TypeKind.RECORD || element.row() != null) {
      return meaning;
    }
    String rows = FunctionLibrary.asArray("");
    List<RowType.Field> fields =
        function.endsWith(rows)
            ? FunctionColumns.of(function.replace(rows, ""), meaning.operands(), element)
            : null;
    return fields == null
        ? meaning
        : new Meaning(
            meaning.operands(), SqlType.array(SqlType.row(RowType.of(fields))), meaning.function());
  }

  static Meaning field(SyntaxNodes.FieldOperator field, SqlCall call, List<SqlType> types) {
    SqlType type = types.getFirst();
    RowType row = type.row();
    if (row == null) {
      throw Errors.at(
          new SqlException(
              SqlState.WRONG_OBJECT_TYPE,
              "column notation ."
                  + field.field()
                  + " applied to type "
                  + type.displayName()
                  + ", which is not a composite type"),
          call);
    }
    int index = row.indexOf(field.field());
    if (index < 0) {
      throw Errors.at(
          new SqlException(
              SqlState.UNDEFINED_COLUMN,
              "column \"" + field.field() + "\" not found in data type " + row.name()),
          call);
    }
    if (types.size() == 2) {
      return withField(row, row.fields().get(index), call, types.getLast());
    }
    return new Meaning(
        types,
        row.fields().get(index).type(),
        FunctionLibrary.resolveOrThrow("record_field", List.of(SqlType.RECORD, SqlType.INT4))
            .function());
  }

  private static Meaning withField(RowType row, RowType.Field field, SqlCall call, SqlType value) {
    if (!Casts.isAssignable(value, field.type())) {
      throw Errors.at(
          new SqlException(
              SqlState.DATATYPE_MISMATCH,
              "subfield \"%s\" is of type %s but expression is of type %s"
                  .formatted(field.name(), field.type().displayName(), value.displayName())),
          call);
    }
    SqlType given = value.equals(SqlType.UNKNOWN) ? field.type().asRead() : value;
    return new Meaning(
        List.of(SqlType.row(row), given),
        SqlType.row(row),
        FunctionLibrary.resolveOrThrow("record_set", List.of(SqlType.RECORD, given, SqlType.INT4))
            .function());
  }

  /// The place of the field in the row.
  static int index(SqlCall call, List<RexNode> operands) {
    RowType row = TypeFactory.sqlType(operands.getFirst().getType()).row();
    if (row == null) {
      throw new AssertionError("a field of what is no row: " + call);
    }
    return row.indexOf(((SyntaxNodes.FieldOperator) call.getOperator()).field());
  }
}
