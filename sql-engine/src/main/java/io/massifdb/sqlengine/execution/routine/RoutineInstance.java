package io.massifdb.sqlengine.execution.routine;

import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.routine.RoutineParameter;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.CollationDerivation;
import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A routine with the types that a call gives to its polymorphic parameters.
///
/// @param parameterTypes the types of all parameters, including outputs
/// @param result the type of one row; a record has fields if the outputs or the call name them
public record RoutineInstance(
    RoutineDescriptor routine, List<SqlType> parameterTypes, SqlType result) {
  public RoutineInstance {
    parameterTypes = List.copyOf(parameterTypes);
  }

  /// Returns the instance with the declared types.
  public static RoutineInstance of(RoutineDescriptor routine) {
    return new RoutineInstance(
        routine, Each.map(routine.parameters(), RoutineParameter::type), routine.result());
  }

  /// The collation of the call's arguments; null for the default one.
  public @Nullable Collation collation() {
    return CollationDerivation.of(inputTypes(), false);
  }

  public List<SqlType> inputTypes() {
    List<SqlType> types = new ArrayList<>();
    for (int i = 0; i < parameterTypes.size(); i++) {
      if (routine.parameters().get(i).mode().isInput()) {
        types.add(parameterTypes.get(i));
      }
    }
    return types;
  }
}
