package io.massifdb.catalog.descriptor;

/// An object in a schema. Tables, views, sequences, types and indexes (which live in their table's
/// descriptor) share one namespace; routines have their own.
public sealed interface Relation extends Descriptor
    permits TableDescriptor, SequenceDescriptor, TypeDescriptor, RoutineDescriptor {
  long databaseId();

  long schemaId();

  Owner owner();

  /// Returns the kind as messages spell it, such as `materialized view`.
  default String kindName() {
    return switch (this) {
      case TableDescriptor table ->
          switch (table.kind()) {
            case TABLE -> "table";
            case VIEW -> "view";
            case MATERIALIZED_VIEW -> "materialized view";
          };
      case SequenceDescriptor _ -> "sequence";
      case TypeDescriptor _ -> "type";
      case RoutineDescriptor routine -> routine.kind().word();
    };
  }

  default Relation ownedBy(Owner role) {
    return switch (this) {
      case TableDescriptor table -> table.withOwner(role).withVersion(table.version() + 1);
      case SequenceDescriptor sequence -> sequence.withOwner(role);
      case RoutineDescriptor routine -> routine.withOwner(role);
      case TypeDescriptor type -> type.with(type.name(), type.schemaId(), type.type(), role);
    };
  }
}
