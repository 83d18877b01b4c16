package io.massifdb.sqlfrontend.algebra;

/// `left symbol ANY (array)`, or ALL.
public final class QuantifiedOperator extends NamedOperator {
  private final String symbol;
  private final boolean all;
  private final String codePointCollation;

  /// @param codePointCollation "C" or its like if the operands have such a collation, else empty
  public QuantifiedOperator(String symbol, boolean all, String codePointCollation) {
    super(
        symbol
            + (all ? " ALL" : " ANY")
            + (codePointCollation.isEmpty() ? "" : " COLLATE " + codePointCollation));
    this.codePointCollation = codePointCollation;
    this.symbol = symbol;
    this.all = all;
  }

  public String symbol() {
    return symbol;
  }

  public boolean all() {
    return all;
  }

  public String codePointCollation() {
    return codePointCollation;
  }
}
