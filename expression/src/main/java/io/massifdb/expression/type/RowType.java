package io.massifdb.expression.type;

import java.util.List;

/// The fields of a row: those of a composite type or of a table, or of a row that no type
/// describes, as `ROW(a, b)` or the columns that a query names for a function. A value is a
/// [RecordValue].
///
/// @param oid of the composite type or the table; 0 for a row without one
/// @param name as `format_type` shows it, quoted and qualified where needed
public record RowType(int oid, int arrayOid, String name, List<Field> fields) implements UserType {
  /// Set in the oid of the array of a table's row type, so that a table needs no second id.
  private static final int TABLE_ARRAY = 1 << 30;

  private static final int FIRST_USER_OID = 16_384;

  /// One field; a name may come twice.
  public record Field(String name, SqlType type) {}

  public RowType {
    fields = List.copyOf(fields);
  }

  /// A row that no type describes.
  public static RowType of(List<Field> fields) {
    return new RowType(0, 0, TypeKind.RECORD.sqlName(), fields);
  }

  /// The type of the rows of a table or view, which has the table's oid.
  public static RowType ofTable(int oid, String name, List<Field> fields) {
    return new RowType(oid, oid | TABLE_ARRAY, name, fields);
  }

  /// Returns the table oid within the oid of a table's row type or of its array type.
  public static int tableOf(int typeOid) {
    return typeOid & ~TABLE_ARRAY;
  }

  public boolean isOfTable() {
    return (arrayOid & TABLE_ARRAY) != 0;
  }

  /// Whether it is the row type of a system relation, which no descriptor defines.
  public boolean isOfSystem() {
    return isOfTable() && oid < FIRST_USER_OID;
  }

  public boolean isNamed() {
    return oid != 0;
  }

  /// The number of a field, -1 when there is none of this name.
  public int indexOf(String field) {
    for (int i = 0; i < fields.size(); i++) {
      if (fields.get(i).name().equals(field)) {
        return i;
      }
    }
    return -1;
  }

  public List<SqlType> types() {
    return fields.stream().map(Field::type).toList();
  }

  public RowType withName(String newName) {
    return new RowType(oid, arrayOid, newName, fields);
  }
}
