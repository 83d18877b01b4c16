package io.massifdb.sqlfrontend.bind.context;

import io.massifdb.sqlfrontend.algebra.StoredRows;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The names that a statement inside a routine may use besides those of the catalog. A variable is
/// a parameter that has a name.
public interface Variables {
  Variables NONE = _ -> null;

  /// @param parameter 0 for `$1`
  /// @param parts how many parts of the name mean the variable; the others name fields
  record Found(int parameter, int parts) {}

  /// Decides which wins when a column and a variable have the same name.
  enum Precedence {
    COLUMN,
    VARIABLE,
    NEITHER
  }

  /// The variable with which the name begins; null when there is none.
  @Nullable Found find(List<String> name);

  default Precedence precedence() {
    return Precedence.COLUMN;
  }

  /// False where the statement is bound to learn which objects its own text names.
  default boolean allowsInlining() {
    return true;
  }

  /// Whether the statement is part of a standard body that the catalog holds in resolved form.
  default boolean areOfStoredBody() {
    return false;
  }

  /// Rows that the caller will hand to the executor, such as a trigger's transition table.
  default @Nullable StoredRows relation(String name) {
    return null;
  }
}
