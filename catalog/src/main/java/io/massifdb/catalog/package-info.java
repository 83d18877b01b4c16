/// The catalog as a value. A [CatalogSnapshot] holds the immutable descriptors of all databases,
/// schemas, relations, types and roles. A statement is bound, planned and authorized against one
/// snapshot, and DDL computes the next snapshot from it.
///
/// Each descriptor has its own id and version. A lookup and a change take logarithmic time, so
/// ordinary statements must not enumerate the relations. [CatalogReads] records what DDL has looked
/// up, which its commit validates. [CatalogDependencies] records what a cached plan relies on.
///
/// | package | holds |
/// |---|---|
/// | `descriptor`, `codec` | one record for each kind of object, and its bytes |
/// | `dependency` | the references by id in stored definitions |
/// | `name` | the resolution of names along a search path |
/// | `layout` | where the columns of a table stand in keys and values |
/// | `privilege` | what a role may do |
///
/// This module does no I/O; `ddl` stores the descriptors and leases their versions. The bytes of a
/// descriptor are stored data, so a change of their codec must keep old ones readable
/// (docs/internals/formats).
@NullMarked
package io.massifdb.catalog;

import org.jspecify.annotations.NullMarked;
