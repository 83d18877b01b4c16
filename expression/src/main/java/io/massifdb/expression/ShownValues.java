package io.massifdb.expression;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The columns whose values appear in the detail of an error.
///
/// @param otherwise the detail for a role that may not read them; null for none
public record ShownValues(long tableId, List<Integer> columnIds, @Nullable String otherwise) {
  /// For a foreign key's value that the referenced table lacks.
  public static ShownValues ofAbsentKey(long childId, List<Integer> columnIds, String parentName) {
    return new ShownValues(
        childId, columnIds, "Key is not present in table \"" + parentName + "\".");
  }
}
