package io.massifdb.catalog.descriptor;

/// The definition of one catalog object: the unit that is stored and versioned. Immutable.
public sealed interface Descriptor
    permits ClusterDescriptor, DatabaseDescriptor, SchemaDescriptor, Relation, RoleDescriptor {
  /// The object's oid. Unique in the cluster among all kinds of objects, and never reused.
  long id();

  String name();

  /// Grows with each change of the descriptor.
  long version();

  Descriptor withVersion(long newVersion);
}
