package io.massifdb.sqlengine.routine;

import io.massifdb.catalog.descriptor.RoutineDescriptor;

/// A language of routines, as one session runs it.
public interface Language {
  /// Refuses a faulty body when the routine is defined, unless `check_function_bodies` is off.
  void validate(RoutineDescriptor routine);

  CompiledRoutine compile(RoutineInstance instance);
}
