package io.massifdb.catalog.descriptor;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// A set of tables whose changes a replication slot can send. Its database's descriptor holds it.
/// The tables that it lists one by one say so themselves ([TableReplication.Membership]).
///
/// @param id its oid
/// @param schemas those of FOR TABLES IN SCHEMA; a schema that was dropped may still be listed
/// @param viaRoot whether rows of partitions are sent as those of the highest table above them that
///   it includes
/// @param generatedColumns whether it sends the stored generated columns of tables without a column
///   list
public record Publication(
    long id,
    String name,
    Owner owner,
    boolean allTables,
    Set<Action> actions,
    List<InSchema> schemas,
    boolean viaRoot,
    boolean generatedColumns) {

  public Publication(
      long id,
      String name,
      Owner owner,
      boolean allTables,
      Set<Action> actions,
      List<InSchema> schemas) {
    this(id, name, owner, allTables, actions, schemas, false, false);
  }

  /// The kinds of changes that the option `publish` chooses from.
  public enum Action {
    INSERT,
    UPDATE,
    DELETE,
    TRUNCATE
  }

  /// @param id its oid in `pg_publication_namespace`
  public record InSchema(long id, long schemaId) {}

  public Publication {
    actions = Collections.unmodifiableSet(new TreeSet<>(actions));
    schemas = List.copyOf(schemas);
  }

  public boolean listsSchema(long schemaId) {
    return schemas.stream().anyMatch(it -> it.schemaId() == schemaId);
  }

  public Publication withName(String newName) {
    return new Publication(
        id, newName, owner, allTables, actions, schemas, viaRoot, generatedColumns);
  }

  public Publication withOwner(Owner newOwner) {
    return new Publication(
        id, name, newOwner, allTables, actions, schemas, viaRoot, generatedColumns);
  }

  public Publication withActions(Set<Action> newActions) {
    return new Publication(
        id, name, owner, allTables, newActions, schemas, viaRoot, generatedColumns);
  }

  public Publication withSchemas(List<InSchema> newSchemas) {
    return new Publication(
        id, name, owner, allTables, actions, newSchemas, viaRoot, generatedColumns);
  }

  public Publication withViaRoot(boolean newViaRoot) {
    return new Publication(
        id, name, owner, allTables, actions, schemas, newViaRoot, generatedColumns);
  }

  public Publication withGeneratedColumns(boolean sent) {
    return new Publication(id, name, owner, allTables, actions, schemas, viaRoot, sent);
  }
}
