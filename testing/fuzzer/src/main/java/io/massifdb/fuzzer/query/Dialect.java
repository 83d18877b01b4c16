package io.massifdb.fuzzer.query;

/// The operators and aggregates from which statements are generated.
///
/// @param missing whether they use what MassifDB has not yet
public record Dialect(Grammar operators, Grammar aggregates, boolean missing) {
  public static Dialect read(boolean missing) {
    return new Dialect(
        Grammar.read("operators.txt", missing), Grammar.read("aggregates.txt", missing), missing);
  }
}
