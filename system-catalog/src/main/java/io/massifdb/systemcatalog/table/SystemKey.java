package io.massifdb.systemcatalog.table;

/// An access path of a system table: a column by whose value the table finds rows without building
/// the others.
///
/// @param lookup how the catalog finds the objects that such rows are about
/// @param unique whether about one row has each value
public record SystemKey(String column, ObjectLookup lookup, boolean unique) {
  /// A column with the oid of what the row describes.
  public static SystemKey oid(String column) {
    return new SystemKey(column, ObjectLookup.OID, true);
  }

  /// A column with the name of what the row describes.
  public static SystemKey name(String column) {
    return new SystemKey(column, ObjectLookup.NAME, true);
  }

  /// A column with the oid of the object that the row belongs to, or 0.
  public static SystemKey parent(String column) {
    return of(column, ObjectLookup.OID_OR_ZERO);
  }

  /// A column with the name of the object that the row belongs to.
  public static SystemKey parentName(String column) {
    return of(column, ObjectLookup.NAME);
  }

  /// A column with the oid or the name of the object's schema.
  public static SystemKey schema(String column) {
    return of(column, ObjectLookup.IN_SCHEMA);
  }

  public static SystemKey of(String column, ObjectLookup lookup) {
    return new SystemKey(column, lookup, false);
  }
}
