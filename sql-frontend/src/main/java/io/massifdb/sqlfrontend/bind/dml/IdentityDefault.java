package io.massifdb.sqlfrontend.bind.dml;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.call.Function;
import io.massifdb.sqlfrontend.algebra.ResolvedOperator;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;

/// The default of an identity column. A role that may write the column, even only through a view,
/// needs no privilege on the sequence.
final class IdentityDefault extends RexShuttle {
  private static final Function.Scalar DRAW =
      (arguments, site) ->
          site.context()
              .sequences()
              .nextOfIdentity((Long) requireNonNull(arguments[0]), site.rows());

  private final Binding binding;

  private IdentityDefault(Binding binding) {
    this.binding = binding;
  }

  /// Replaces the call of `nextval` by a variant that no statement can name.
  static RexNode of(RexNode storedDefault, Binding binding) {
    return storedDefault.accept(new IdentityDefault(binding));
  }

  @Override
  public RexNode visitCall(RexCall call) {
    if (!(call.getOperator() instanceof ResolvedOperator operator)
        || !operator.function().name().equals("nextval")) {
      return super.visitCall(call);
    }
    Function checked = operator.function();
    Function unchecked =
        new Function(
            checked.name(),
            checked.arguments(),
            checked.optional(),
            checked.result(),
            checked.kind(),
            checked.variadic(),
            checked.flags(),
            DRAW);
    return binding.call(
        TypeFactory.sqlType(call.getType()),
        true,
        new ResolvedOperator(unchecked),
        call.getOperands());
  }
}
