package io.massifdb.systemcatalog.database;

/// An object as `pg_depend` identifies it.
///
/// @param catalog the oid of the system table that lists it
/// @param column the number of a column; 0 for the whole object
public record Address(long catalog, long oid, int column) {
  public Address(long catalog, long oid) {
    this(catalog, oid, 0);
  }
}
