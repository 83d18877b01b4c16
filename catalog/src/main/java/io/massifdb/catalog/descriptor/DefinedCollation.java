package io.massifdb.catalog.descriptor;

import io.massifdb.expression.collation.Collation;

/// A user-defined collation, stored in its schema's descriptor. Types hold a copy of the rules.
///
/// @param id its oid in `pg_collation`
public record DefinedCollation(long id, Collation collation, long ownerId) {
  public String name() {
    return collation.name();
  }

  public DefinedCollation withOwner(long roleId) {
    return new DefinedCollation(id, collation, roleId);
  }
}
