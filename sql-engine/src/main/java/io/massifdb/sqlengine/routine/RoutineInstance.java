package io.massifdb.sqlengine.routine;

import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.routine.RoutineParameter;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.List;

/// A routine with the types that a call gives to its polymorphic parameters.
///
/// @param parameterTypes of all its parameters, outputs included
/// @param result of one row; a record has its fields if outputs or the call name them
public record RoutineInstance(
    RoutineDescriptor routine, List<SqlType> parameterTypes, SqlType result) {
  public RoutineInstance {
    parameterTypes = List.copyOf(parameterTypes);
  }

  /// With the types as they are declared.
  public static RoutineInstance of(RoutineDescriptor routine) {
    return new RoutineInstance(
        routine, Each.map(routine.parameters(), RoutineParameter::type), routine.result());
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
