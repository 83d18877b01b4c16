package io.massifdb.sqlfrontend.tree;

import org.jspecify.annotations.Nullable;

/// A string that a statement takes as a constant or as a parameter. It may be a secret.
///
/// @param constant null for a parameter
/// @param parameter counted from 0; negative for a constant
public record TextArgument(@Nullable String constant, int parameter) {
  /// The value of an option that is named without one.
  public static final TextArgument PRESENT = new TextArgument("true", -2);

  public static TextArgument of(String constant) {
    return new TextArgument(constant, -1);
  }

  @Override
  public String toString() {
    return constant == null ? "$" + (parameter + 1) : "'***'";
  }
}
