package io.massifdb.expression.eval;

import io.massifdb.expression.tree.Expression;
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
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.SqlType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Chooses the node for each part of an expression.
final class Compiler {
  /// Longer lists are hashed.
  private static final int KERNELS_MAX = 16;

  private final boolean callsRoutinesPerRow;

  Compiler(boolean callsRoutinesPerRow) {
    this.callsRoutinesPerRow = callsRoutinesPerRow;
  }

  CompiledExpression compile(Expression expression) {
    return switch (expression) {
      case Column column -> new Leaves.ColumnNode(column);
      case Constant constant -> new Leaves.ConstantNode(constant);
      case Parameter parameter -> new Leaves.ParameterNode(parameter);
      case Correlation correlation -> new Leaves.CorrelationNode(correlation);
      case Expression.Let let -> new LetNode(all(let.values()), compile(let.body()));
      case Expression.Bound bound -> LetNode.bound(bound);
      case Call call -> once(call, compileCall(call));
      case And and -> new LogicNodes.Junction(all(and.operands()), false);
      case Or or -> new LogicNodes.Junction(all(or.operands()), true);
      case Not not -> new LogicNodes.NotNode(compile(not.operand()));
      case IsNull isNull -> new LogicNodes.IsNullNode(compile(isNull.operand()));
      case BooleanTest test -> new LogicNodes.TestNode(compile(test.operand()), test.value());
      case IsDistinct distinct ->
          new LogicNodes.DistinctNode(compile(distinct.left()), compile(distinct.right()));
      case CaseWhen caseWhen -> compileCase(caseWhen);
      case Coalesce coalesce ->
          new ChoiceNodes.CoalesceNode(all(coalesce.operands()), coalesce.type());
      case Cast cast -> once(cast, compileCast(cast));
      case In in -> compileIn(in);
      case Quantified quantified ->
          MembershipNode.of(quantified, compile(quantified.operand()), compile(quantified.array()));
      case ArrayConstructor array -> new ListNodes.ArrayNode(all(array.elements()), array.type());
      case RowConstructor row -> new ListNodes.RowNode(all(row.fields()), row.type());
    };
  }

  private CompiledExpression once(Expression source, CompiledExpression node) {
    return OnceNode.isConstantPerBatch(source)
            && !(callsRoutinesPerRow && Evaluator.callsMutableRoutine(source))
        ? new OnceNode(node)
        : node;
  }

  private CompiledExpression[] all(List<Expression> expressions) {
    CompiledExpression[] nodes = new CompiledExpression[expressions.size()];
    for (int i = 0; i < nodes.length; i++) {
      nodes[i] = compile(expressions.get(i));
    }
    return nodes;
  }

  private CompiledExpression compileCall(Call call) {
    CompiledExpression[] arguments = all(call.arguments());
    CompiledExpression kernel =
        switch (arguments.length) {
          case 1 -> LetterCaseKernel.find(call, arguments[0]);
          case 2 -> binaryKernel(call, arguments[0], arguments[1]);
          case 3 -> SubstringKernel.find(call, arguments[0]);
          default -> null;
        };
    if (kernel == null && arguments.length >= 2) {
      kernel = JsonbPartKernel.find(call, arguments[0]);
    }
    return kernel != null ? kernel : new CallNode(call, arguments);
  }

  private static @Nullable CompiledExpression binaryKernel(
      Call call, CompiledExpression left, CompiledExpression right) {
    CompiledExpression kernel = ComparisonKernel.find(call.function(), left, right);
    if (kernel == null) {
      kernel = ArithmeticKernel.find(call, left, right);
    }
    if (kernel == null) {
      kernel = LikeKernel.find(call, left);
    }
    if (kernel == null) {
      kernel = DistanceKernel.find(call, left, right);
    }
    return kernel != null ? kernel : JsonbTestKernel.find(call, left);
  }

  /// A column in a short list is compared with one value after the other, in kernels.
  private CompiledExpression compileIn(In in) {
    CompiledExpression operand = compile(in.operand());
    CompiledExpression[] list = all(in.list());
    if (!(in.operand() instanceof Column) || list.length == 0 || list.length > KERNELS_MAX) {
      return MembershipNode.of(in, operand, list);
    }
    CompiledExpression[] tests = new CompiledExpression[list.length];
    for (int i = 0; i < list.length; i++) {
      CompiledExpression test = ComparisonKernel.equality(operand, list[i]);
      if (test == null) {
        return MembershipNode.of(in, operand, list);
      }
      tests[i] = test;
    }
    return new LogicNodes.Junction(tests, true);
  }

  private CompiledExpression compileCase(CaseWhen caseWhen) {
    List<When> branches = caseWhen.branches();
    CompiledExpression[] conditions = new CompiledExpression[branches.size()];
    CompiledExpression[] results = new CompiledExpression[branches.size()];
    for (int i = 0; i < conditions.length; i++) {
      conditions[i] = compile(branches.get(i).condition());
      results[i] = compile(branches.get(i).result());
    }
    Expression otherwise = caseWhen.otherwise();
    @Nullable CompiledExpression last = otherwise == null ? null : compile(otherwise);
    return new ChoiceNodes.CaseNode(conditions, results, last, caseWhen.type());
  }

  private CompiledExpression compileCast(Cast cast) {
    CompiledExpression operand = compile(cast.operand());
    SqlType from = operand.type();
    if (from.equals(cast.type())) {
      return operand;
    }
    DomainType domain = cast.type().domain();
    if (domain == null) {
      return new CastNode(operand, cast.type(), cast.explicit());
    }
    boolean same = from.equals(domain.base());
    return new DomainNode(
        same ? operand : new CastNode(operand, domain.base(), cast.explicit()), cast.type());
  }
}
