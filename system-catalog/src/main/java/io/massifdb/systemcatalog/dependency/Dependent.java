package io.massifdb.systemcatalog.dependency;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;

/// The part of a relation at which an edge of the [DependencyGraph] starts. CASCADE removes it.

public sealed interface Dependent {
  record OfDefinition(Definition definition) implements Dependent {}

  /// A column, through its type.
  record OfColumn(TableDescriptor table, ColumnDescriptor column) implements Dependent {}

  /// An index, through its operator classes.
  record OfIndex(TableDescriptor table, IndexDescriptor index) implements Dependent {}

  /// A type through its parts, or a routine through its signature.
  record Whole(Relation relation) implements Dependent {}
}
