package io.massifdb.expression.tree;

import io.massifdb.expression.tree.Expression.And;
import io.massifdb.expression.tree.Expression.ArrayConstructor;
import io.massifdb.expression.tree.Expression.BooleanTest;
import io.massifdb.expression.tree.Expression.Call;
import io.massifdb.expression.tree.Expression.CaseWhen;
import io.massifdb.expression.tree.Expression.Cast;
import io.massifdb.expression.tree.Expression.Coalesce;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.expression.tree.Expression.Constant;
import io.massifdb.expression.tree.Expression.Correlation;
import io.massifdb.expression.tree.Expression.In;
import io.massifdb.expression.tree.Expression.IsDistinct;
import io.massifdb.expression.tree.Expression.IsNull;
import io.massifdb.expression.tree.Expression.Not;
import io.massifdb.expression.tree.Expression.Or;
import io.massifdb.expression.tree.Expression.Parameter;
import io.massifdb.expression.tree.Expression.Quantified;
import io.massifdb.expression.tree.Expression.RowConstructor;
import io.massifdb.expression.tree.Expression.When;
import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.List;

/// Makes changed copies of single nodes of an [Expression].
public final class Nodes {
  private Nodes() {}

  /// The same expression with other operands, in the order of [Expression#children].
  public static Expression withChildren(Expression expression, List<Expression> children) {
    return switch (expression) {
      case Column _, Constant _, Parameter _, Correlation _, Expression.Bound _ -> expression;
      case Expression.Let _ ->
          new Expression.Let(children.subList(0, children.size() - 1), children.getLast());
      case Call call -> new Call(call.function(), children, call.type());
      case And _ -> new And(children);
      case Or _ -> new Or(children);
      case Not _ -> new Not(children.getFirst());
      case IsNull _ -> new IsNull(children.getFirst());
      case BooleanTest test -> new BooleanTest(children.getFirst(), test.value());
      case IsDistinct _ -> new IsDistinct(children.get(0), children.get(1));
      case CaseWhen caseWhen -> caseWhen(caseWhen, children);
      case Coalesce coalesce -> new Coalesce(children, coalesce.type());
      case Cast cast -> new Cast(children.getFirst(), cast.type(), cast.explicit());
      case In _ -> new In(children.getFirst(), children.subList(1, children.size()));
      case Quantified quantified ->
          new Quantified(quantified.operator(), children.get(0), children.get(1), quantified.all());
      case ArrayConstructor array -> new ArrayConstructor(children, array.type());
      case RowConstructor row -> new RowConstructor(children, row.type());
    };
  }

  private static CaseWhen caseWhen(CaseWhen old, List<Expression> children) {
    List<When> branches = new ArrayList<>();
    for (int i = 0; i < old.branches().size(); i++) {
      branches.add(new When(children.get(2 * i), children.get(2 * i + 1)));
    }
    Expression otherwise = old.otherwise() == null ? null : children.getLast();
    return new CaseWhen(branches, otherwise, old.type());
  }

  /// The same node with another type, if it states one. A constant keeps its value.
  public static Expression withType(Expression node, SqlType type) {
    return switch (node) {
      case Column it -> new Column(it.index(), type);
      case Expression.Bound it -> new Expression.Bound(it.index(), type);
      case Constant it -> new Constant(it.value(), type);
      case Parameter it -> new Parameter(it.index(), type);
      case Correlation it -> new Correlation(it.id(), it.index(), type);
      case Call it -> new Call(it.function(), it.arguments(), type);
      case Cast it -> new Cast(it.operand(), type, it.explicit());
      case Coalesce it -> new Coalesce(it.operands(), type);
      case CaseWhen it -> new CaseWhen(it.branches(), it.otherwise(), type);
      case ArrayConstructor it -> new ArrayConstructor(it.elements(), type);
      case RowConstructor it -> new RowConstructor(it.fields(), type);
      case Expression.Predicate _, Expression.Let _ -> node;
    };
  }
}
