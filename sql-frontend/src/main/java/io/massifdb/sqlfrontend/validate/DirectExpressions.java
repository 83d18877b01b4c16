package io.massifdb.sqlfrontend.validate;

import com.google.common.collect.ImmutableList;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.parser.SyntaxNodes;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlUnresolvedFunction;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.util.NlsString;
import org.jspecify.annotations.Nullable;

/// The expressions of [DirectBinder] over one FROM: columns, constants, parameters of known type,
/// operators, scalar functions, and in WHERE, IN over a query that reads no outer row.
final class DirectExpressions {
  private final DirectBinder binder;
  private final RexBuilder builder;
  private final List<NamedRows.Name> names;
  private final List<RelDataTypeField> fields;

  /// Null where rows are not grouped yet.
  private @Nullable DirectGroups groups;

  private boolean inWhere;

  DirectExpressions(
      DirectBinder binder, List<NamedRows.Name> names, List<RelDataTypeField> fields) {
    this.binder = binder;
    this.builder = binder.cluster().getRexBuilder();
    this.names = names;
    this.fields = fields;
  }

  /// For what is computed of the groups, if there turn out to be any.
  DirectExpressions above(DirectGroups below) {
    DirectExpressions above = new DirectExpressions(binder, names, fields);
    above.groups = below;
    return above;
  }

  RexNode where(SqlNode node) {
    inWhere = true;
    RexNode condition = condition(node);
    inWhere = false;
    return condition;
  }

  RexNode condition(SqlNode node) {
    RexNode value = value(node);
    NotPlain.unless(TypeFactory.sqlType(value.getType()).equals(SqlType.BOOLEAN));
    return value;
  }

  RexNode value(SqlNode node) {
    Work.checkpoint();
    return switch (node) {
      case SqlIdentifier name when !name.isStar() -> column(NamedRows.find(names, name), name);
      case SqlLiteral literal -> literal(literal);
      case SqlDynamicParam parameter -> parameter(parameter.getIndex());
      case SqlCall call -> call(call);
      default -> throw new NotPlain();
    };
  }

  /// @param written the name or star that stands for it
  RexNode column(int place, SqlIdentifier written) {
    NotPlain.unless(place >= 0);
    NamedRows.Name name = names.get(place);
    TableDescriptor table = name.table();
    int id = name.columnId();
    if (table != null && id != 0 && !written.getParserPosition().equals(SqlParserPos.ZERO)) {
      binder.context().scope().readsColumn(table, id);
    }
    RexNode column = new RexInputRef(place, fields.get(place).getType());
    return groups == null ? column : groups.column(column);
  }

  private RexNode literal(SqlLiteral literal) {
    return switch (literal.getValue()) {
      case null -> builder.makeNullLiteral(binder.types().createSqlType(literal.getTypeName()));
      case Boolean truth -> builder.makeLiteral(truth);
      case NlsString text -> builder.makeCharLiteral(text);
      case BigDecimal number ->
          builder.makeExactLiteral(number, literal.createSqlType(binder.types()));
      default -> throw new NotPlain();
    };
  }

  private RexNode parameter(int index) {
    SqlType type = binder.parameters().known(index);
    if (type == null || type.equals(SqlType.VOID)) {
      throw new NotPlain();
    }
    return builder.makeDynamicParam(binder.types().type(type, true), index);
  }

  private RexNode call(SqlCall call) {
    if (call.getOperator() instanceof SqlUnresolvedFunction function) {
      return function(call, function);
    }
    return switch (call.getKind()) {
      case IS_NULL, IS_NOT_NULL ->
          test(
              call,
              call.getOperator().getName().endsWith("UNKNOWN")
                  ? condition(call.operand(0))
                  : value(call.operand(0)));
      case IS_TRUE, IS_NOT_TRUE, IS_FALSE, IS_NOT_FALSE -> test(call, condition(call.operand(0)));
      case IN -> membership(call);
      default -> typed(call);
    };
  }

  private RexNode test(SqlCall call, RexNode operand) {
    return builder.makeCall(
        binder.types().type(SqlType.BOOLEAN, false), call.getOperator(), List.of(operand));
  }

  private RexNode function(SqlCall call, SqlUnresolvedFunction function) {
    SqlOperator operator = OperatorTable.INSTANCE.function(function.getNameAsId());
    if (operator instanceof SqlAggFunction aggregate && groups != null) {
      return groups.aggregate(aggregate, call);
    }
    if (operator instanceof FunctionOperator && call.getFunctionQuantifier() == null) {
      return typed(operator.createCall(call.getParserPosition(), call.getOperandList()));
    }
    throw new NotPlain();
  }

  private RexNode typed(SqlCall call) {
    NotPlain.unless(
        Convertlets.mayBeOurs(call) && !(call.getOperator() instanceof SyntaxNodes.FieldOperator));
    if (call.getKind() == SqlKind.CAST || call.getOperator().equals(SyntaxNodes.ASSIGN)) {
      SqlType target = CallTyping.target(call);
      NotPlain.unless(binder.context().resolve(target).equals(target));
    }
    List<RexNode> values = new ArrayList<>(call.operandCount());
    for (SqlNode operand : CallTyping.operands(call)) {
      values.add(value(operand));
    }
    RexNode typed = Convertlets.typed(builder, call, values);
    if (typed == null) {
      throw new NotPlain();
    }
    return typed;
  }

  private RexNode membership(SqlCall call) {
    NotPlain.unless(inWhere && call.operand(0) instanceof SqlIdentifier);
    RexNode value = value(call.operand(0));
    NamedRows rows = binder.query(call.operand(1), false);
    NotPlain.unless(
        rows.names().size() == 1
            && DirectBinder.type(rows.node(), 0).equals(TypeFactory.sqlType(value.getType())));
    return RexSubQuery.in(rows.node(), ImmutableList.of(value));
  }
}
