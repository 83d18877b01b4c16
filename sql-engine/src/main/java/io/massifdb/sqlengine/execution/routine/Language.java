package io.massifdb.sqlengine.execution.routine;

import io.massifdb.catalog.descriptor.RoutineDescriptor;
import java.util.List;

/// A language of routines, as one session runs it.
public interface Language {
  /// Refuses a faulty body when the routine is defined, unless `check_function_bodies` is off.
  void validate(RoutineDescriptor routine);

  /// The ids of the relations and routines that a standard body names.
  default List<Long> references(RoutineDescriptor routine) {
    return List.of();
  }

  CompiledRoutine compile(RoutineInstance instance);
}
