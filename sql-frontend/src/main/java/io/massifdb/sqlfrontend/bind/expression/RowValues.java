package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.algebra.Operators;
import io.massifdb.sqlfrontend.algebra.ResolvedOperator;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.CodePointCollations;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.Value;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;

/// Rows as values, and their fields.
public final class RowValues {
  private final Binding binding;

  public RowValues(Binding binding) {
    this.binding = binding;
  }

  /// Builds `ROW(…)`, whose fields are named f1, f2 …
  public Value anonymous(List<Value> fields) {
    List<RowType.Field> described = new ArrayList<>(fields.size());
    for (Value field : fields) {
      SqlType type = field.isUnknown() ? SqlType.TEXT : field.type();
      described.add(new RowType.Field("f" + (described.size() + 1), type));
    }
    return of(RowType.of(described), fields);
  }

  Value of(RowType row, List<Value> fields) {
    List<RexNode> operands = new ArrayList<>(fields.size());
    for (Value field : fields) {
      boolean untypedNull = field.isUnknown() && RexLiteral.isNullLiteral(field.rex());
      operands.add(untypedNull ? binding.nullOf(SqlType.TEXT) : field.rex());
    }
    SqlType type = SqlType.row(row);
    return new Value(binding.call(type, true, Operators.ROW, operands), type, null, fields);
  }

  public List<Value> fields(Value row) {
    RowType type = row.type().row();
    if (type == null) {
      throw Errors.at(
          row.position(),
          SqlState.WRONG_OBJECT_TYPE,
          row.type().kind() == TypeKind.RECORD
              ? "record type has not been registered"
              : "type " + row.type().displayName() + " is not composite");
    }
    List<Value> fields = new ArrayList<>();
    for (int i = 0; i < type.fields().size(); i++) {
      fields.add(field(row, type, i));
    }
    return fields;
  }

  public Value field(Value row, String name) {
    RowType type = composite(row, name);
    return field(row, type, index(row, type, name));
  }

  private Value field(Value row, RowType type, int index) {
    List<Value> known = row.fields();
    if (known != null) {
      Value part = known.get(index);
      CodePointCollations collations = binding.codePointCollations();
      return collations.noted(
          Value.of(new Coercion(binding).resolveUnknown(part)), collations.of(List.of(part)));
    }
    Function function =
        FunctionLibrary.resolveOrThrow("record_field", List.of(SqlType.RECORD, SqlType.INT4))
            .function();
    RowType.Field field = type.fields().get(index);
    Value value =
        Value.of(
            binding.call(
                field.type(),
                true,
                new ResolvedOperator(function),
                List.of(row.rex(), binding.integer(index, SqlType.INT4))));
    return binding.codePointCollations().noted(value, codePointCollation(type, field));
  }

  /// Returns "C" or its like if the field has such a collation. A table's row type does not hold
  /// those of its columns.
  public String codePointCollation(RowType row, RowType.Field field) {
    return row.isOfTable() && field.type().isCollatable()
        ? binding
            .context()
            .catalog()
            .table(row.oid())
            .flatMap(it -> it.column(field.name()))
            .map(ColumnDescriptor::codePointCollation)
            .orElse("")
        : binding.codePointCollations().of(field.type());
  }

  Value withField(Value row, String name, Value value) {
    RowType type = composite(row, name);
    int index = index(row, type, name);
    SqlType wanted = type.fields().get(index).type();
    if (!Coercion.isAssignable(value, wanted)) {
      throw Errors.at(
          row.position(),
          SqlState.DATATYPE_MISMATCH,
          "subfield \"%s\" is of type %s but expression is of type %s"
              .formatted(name, wanted.displayName(), value.type().displayName()));
    }
    SqlType given = value.isUnknown() ? wanted.asRead() : value.type();
    Function function =
        FunctionLibrary.resolveOrThrow("record_set", List.of(SqlType.RECORD, given, SqlType.INT4))
            .function();
    List<RexNode> operands =
        List.of(
            row.rex(),
            new Coercion(binding).implicit(value, given),
            binding.integer(index, SqlType.INT4));
    return Value.of(
        binding.call(SqlType.row(type), true, new ResolvedOperator(function), operands));
  }

  private static RowType composite(Value row, String field) {
    RowType type = row.type().row();
    if (type != null) {
      return type;
    }
    throw row.type().kind() == TypeKind.RECORD
        ? unidentified(row, field)
        : Errors.at(
            row.position(),
            SqlState.WRONG_OBJECT_TYPE,
            "column notation .%s applied to type %s, which is not a composite type"
                .formatted(field, row.type().displayName()));
  }

  private static int index(Value row, RowType type, String field) {
    int index = type.indexOf(field);
    if (index >= 0) {
      return index;
    }
    throw type.isNamed()
        ? Errors.at(
            row.position(),
            SqlState.UNDEFINED_COLUMN,
            "column \"" + field + "\" not found in data type " + type.name())
        : unidentified(row, field);
  }

  private static SqlException unidentified(Value row, String field) {
    return Errors.at(
        row.position(),
        SqlState.UNDEFINED_COLUMN,
        "could not identify column \"" + field + "\" in record data type");
  }
}
