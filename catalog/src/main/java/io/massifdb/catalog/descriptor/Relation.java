package io.massifdb.catalog.descriptor;

/// What shares one name space within a schema: tables, views, sequences, types (and indexes, which
/// live in their table's descriptor).
public sealed interface Relation extends Descriptor
    permits TableDescriptor, SequenceDescriptor, TypeDescriptor {
  long databaseId();

  long schemaId();

  String owner();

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
    };
  }
}
