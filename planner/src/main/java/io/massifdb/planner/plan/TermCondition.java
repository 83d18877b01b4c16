package io.massifdb.planner.plan;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.InvertedLayout;
import io.massifdb.expression.inverted.TermScheme;
import io.massifdb.expression.tree.Expression;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// A search of a table's inverted indexes, before parameters are known.
public sealed interface TermCondition {
  /// An operator between an indexed column and an operand without columns.
  ///
  /// @param place the column's position in the index
  /// @param anyElement whether the operand is an array and the operator must hold for one of its
  ///   elements
  record Match(
      IndexLayout index,
      int place,
      TermScheme.Operator operator,
      Expression operand,
      boolean anyElement)
      implements TermCondition {
    public InvertedLayout layout() {
      return Objects.requireNonNull(index.inverted());
    }

    public InvertedLayout.Part part() {
      return layout().parts().get(place);
    }
  }

  record And(List<TermCondition> operands) implements TermCondition {}

  record Or(List<TermCondition> operands) implements TermCondition {}

  /// A test of the rows found, which a scan skips when the index answers the matches exactly.
  ///
  /// @param condition over the columns that the scan delivers
  record Recheck(List<Match> matches, Expression condition) {}

  default Stream<Match> matches() {
    return switch (this) {
      case Match match -> Stream.of(match);
      case And and -> and.operands().stream().flatMap(TermCondition::matches);
      case Or or -> or.operands().stream().flatMap(TermCondition::matches);
    };
  }

  default List<IndexLayout> indexes() {
    return matches().map(Match::index).distinct().toList();
  }
}
