/// The catalog as a value. A [CatalogSnapshot] holds the immutable descriptors of all databases,
/// schemas, relations, types and roles. A statement is bound, planned and authorized against one
/// snapshot, and DDL computes the next snapshot from it.
///
/// Each descriptor has its own id and version. A lookup and a change take logarithmic time, so
/// ordinary statements must not enumerate the relations. [CatalogNames] and [CatalogTypes] resolve
/// names along a search path. [CatalogReads] records what DDL has looked up, which its commit
/// validates.
///
/// | package | holds |
/// |---|---|
/// | `descriptor` | one record for each kind of object, and its bytes |
/// | `dependency` | stored definitions with their references, and what a cached plan relies on |
/// | `layout` | where the columns of a table stand in keys and values |
/// | `privilege` | grants and memberships |
///
/// This module does no I/O; `ddl` stores the descriptors and leases their versions. The bytes of a
/// descriptor are stored data, so a change of their codec must keep old ones readable
/// (docs/formats).
@NullMarked
package io.massifdb.catalog;

import org.jspecify.annotations.NullMarked;
