package io.massifdb.expression.function;

import io.massifdb.expression.call.Function;

/// Functions that no new plan calls, but that stored expressions (checks of domains) may name.
public final class RetiredFunctions {
  private RetiredFunctions() {}

  public static void register(FunctionRegistry registry) {
    // Format version 1 wraps the volatile operand of a simple CASE in it.
    registry
        .lax("massif_case_operand(anyelement) anyelement", (a, _) -> a[0])
        .with(Function.Flag.VOLATILE);
  }
}
