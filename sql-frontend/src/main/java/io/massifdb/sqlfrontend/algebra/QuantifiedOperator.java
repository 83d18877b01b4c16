package io.massifdb.sqlfrontend.algebra;

/// `left symbol ANY (array)`, or ALL.
public final class QuantifiedOperator extends NamedOperator {
  private final String symbol;
  private final boolean all;

  public QuantifiedOperator(String symbol, boolean all) {
    super(symbol + (all ? " ALL" : " ANY"));
    this.symbol = symbol;
    this.all = all;
  }

  /// Of the operator between the left side and each element.
  public String symbol() {
    return symbol;
  }

  public boolean all() {
    return all;
  }
}
