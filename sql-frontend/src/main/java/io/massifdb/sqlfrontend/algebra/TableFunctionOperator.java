package io.massifdb.sqlfrontend.algebra;

import io.massifdb.expression.registry.ResolvedFunction;

/// A set-returning function in a `TableFunctionScan`.
public final class TableFunctionOperator extends NamedOperator {
  private final ResolvedFunction function;
  private final boolean ordinality;

  public TableFunctionOperator(ResolvedFunction function, boolean ordinality) {
    super(function.function().name() + (ordinality ? " WITH ORDINALITY" : ""));
    this.function = function;
    this.ordinality = ordinality;
  }

  public ResolvedFunction function() {
    return function;
  }

  /// Whether the scan's last column counts the rows.
  public boolean ordinality() {
    return ordinality;
  }

  @Override
  public boolean isDeterministic() {
    return !function.function().isVolatile();
  }
}
