package io.massifdb.sqlfrontend.plpgsql;

import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.routine.RoutineParameter;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.TypeKind;
import java.util.List;

/// Builds the [Program.Heading] of a routine from its descriptor.
public final class Headings {
  public static final List<String> TRIGGER_VARIABLES =
      List.of(
          "new",
          "old",
          "tg_name",
          "tg_when",
          "tg_level",
          "tg_op",
          "tg_relid",
          "tg_relname",
          "tg_table_name",
          "tg_table_schema",
          "tg_nargs",
          "tg_argv");

  private Headings() {}

  public static Program.Heading of(RoutineDescriptor routine) {
    List<String> specials =
        switch (routine.result().kind()) {
          case TRIGGER -> TRIGGER_VARIABLES;
          case EVENT_TRIGGER -> List.of("tg_event", "tg_tag");
          default -> isPolymorphic(routine) ? List.of("$0") : List.of();
        };
    return new Program.Heading(
        routine.name(),
        Each.map(routine.parameters(), RoutineParameter::name),
        specials,
        returns(routine),
        routine.returnsSet());
  }

  public static boolean isTrigger(RoutineDescriptor routine) {
    return routine.result().kind() == TypeKind.TRIGGER;
  }

  public static boolean isEventTrigger(RoutineDescriptor routine) {
    return routine.result().kind() == TypeKind.EVENT_TRIGGER;
  }

  public static boolean isPolymorphic(RoutineDescriptor routine) {
    return !hasOutputs(routine) && routine.result().kind().isPolymorphic();
  }

  private static boolean hasOutputs(RoutineDescriptor routine) {
    return Each.any(routine.parameters(), it -> it.mode().isOutput());
  }

  public static Program.Returns returns(RoutineDescriptor routine) {
    if (routine.kind() == RoutineDescriptor.Kind.PROCEDURE) {
      return Program.Returns.PROCEDURE;
    }
    return hasOutputs(routine)
        ? Program.Returns.OUTPUTS
        : routine.result().kind() == TypeKind.VOID || isEventTrigger(routine)
            ? Program.Returns.VOID
            : Program.Returns.VALUE;
  }
}
