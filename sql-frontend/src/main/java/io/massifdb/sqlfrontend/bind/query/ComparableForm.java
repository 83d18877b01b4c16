package io.massifdb.sqlfrontend.bind.query;

import com.google.common.collect.ImmutableSet;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Column;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;

/// Gives an expression a form in which two bindings of the same text are equal. They differ only in
/// the numbers of their sub-queries' correlation variables, so this counts those from zero. The
/// result is a key for maps, and must not be planned.
final class ComparableForm extends RexShuttle {
  private final RexBuilder builder;
  private final Map<CorrelationId, CorrelationId> numbers = new HashMap<>();

  private ComparableForm(RexBuilder builder) {
    this.builder = builder;
  }

  static RexNode of(RexNode expression, Binding binding) {
    return Column.referenceIn(expression) != null
        ? expression
        : expression.accept(new ComparableForm(binding.rex()));
  }

  private CorrelationId renumbered(CorrelationId id) {
    return numbers.computeIfAbsent(id, _ -> new CorrelationId(numbers.size()));
  }

  @Override
  public RexNode visitCorrelVariable(RexCorrelVariable variable) {
    return builder.makeCorrel(variable.getType(), renumbered(variable.id));
  }

  @Override
  public RexNode visitSubQuery(RexSubQuery query) {
    return ((RexSubQuery) super.visitSubQuery(query)).clone(rewrite(query.rel));
  }

  private RelNode rewrite(RelNode original) {
    Work.checkpoint();
    List<RelNode> inputs = Each.map(original.getInputs(), this::rewrite);
    RelNode node =
        (inputs.equals(original.getInputs())
                ? original
                : original.copy(original.getTraitSet(), inputs))
            .accept(this);
    if (node.getVariablesSet().isEmpty()) {
      return node;
    }
    ImmutableSet<CorrelationId> variables =
        ImmutableSet.copyOf(Each.map(node.getVariablesSet(), this::renumbered));
    return switch (node) {
      case LogicalFilter it ->
          new LogicalFilter(
              it.getCluster(), it.getTraitSet(), it.getInput(), it.getCondition(), variables);
      case LogicalProject it ->
          new LogicalProject(
              it.getCluster(),
              it.getTraitSet(),
              List.of(),
              it.getInput(),
              it.getProjects(),
              it.getRowType(),
              variables);
      case LogicalCorrelate it ->
          it.copy(
              it.getTraitSet(),
              it.getLeft(),
              it.getRight(),
              renumbered(it.getCorrelationId()),
              it.getRequiredColumns(),
              it.getJoinType());
      default -> node;
    };
  }
}
