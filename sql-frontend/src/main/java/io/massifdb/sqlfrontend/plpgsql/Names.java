package io.massifdb.sqlfrontend.plpgsql;

import io.massifdb.sqlfrontend.bind.context.Variables;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The variables and labels that are in sight at a place of a body, as a list from the innermost
/// outwards. The variables of a block stand before its label. Immutable.
///
/// @param slot -1 for the beginning of a block or loop, whose name is its label or empty
public record Names(@Nullable Names outer, String name, int slot) {
  static Names root(String label) {
    return new Names(null, label, -1);
  }

  Names enter(String label) {
    return new Names(this, label, -1);
  }

  Names with(String variable, int itsSlot) {
    return new Names(this, variable, itsSlot);
  }

  boolean isInInnermostBlock(String variable) {
    for (Names it = this; it != null && it.slot >= 0; it = it.outer) {
      if (it.name.equals(variable)) {
        return true;
      }
    }
    return false;
  }

  /// The variable with which a name begins.
  ///
  /// @param hasFields whether the variable of a slot may have fields; another does not hide a table
  public Variables.@Nullable Found find(
      List<String> parts, java.util.function.IntPredicate hasFields) {
    int qualified = -1;
    for (Names it = this; it != null; it = it.outer) {
      if (it.slot < 0) {
        if (qualified >= 0 && it.name.equals(parts.getFirst())) {
          return new Variables.Found(qualified, 2);
        }
        qualified = -1;
      } else if (it.name.equals(parts.getFirst())
          && (parts.size() == 1 || hasFields.test(it.slot))) {
        return new Variables.Found(it.slot, 1);
      } else if (parts.size() > 1
          && it.name.equals(parts.get(1))
          && (parts.size() == 2 || hasFields.test(it.slot))) {
        qualified = it.slot;
      }
    }
    return null;
  }
}
