package io.massifdb.catalog.descriptor;

/// What a schema holds. Tables, views, sequences, types (and indexes, which live in their table's
/// descriptor) share one name space; routines have their own.
public sealed interface Relation extends Descriptor
    permits TableDescriptor, SequenceDescriptor, TypeDescriptor, RoutineDescriptor {
  long databaseId();

  long schemaId();

  Owner owner();

  /// What messages call it, as `materialized view`.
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

  /// The same object under another owner.
  default Relation ownedBy(Owner role) {
    return switch (this) {
      case TableDescriptor table -> table.withOwner(role).withVersion(table.version() + 1);
      case SequenceDescriptor sequence -> sequence.withOwner(role);
      case RoutineDescriptor routine -> routine.withOwner(role);
      case TypeDescriptor type -> type.with(type.name(), type.schemaId(), type.type(), role);
    };
  }
}
