package io.massifdb.expression.type;

/// One half of what CREATE TYPE ... AS RANGE makes: the range type or its multirange type. Each
/// knows the other, since functions lead from one to the other.
///
/// @param subtype of the bounds, with the collation that orders them
public record RangeDefinition(
    SqlType subtype, Identity range, Identity multirange, boolean isMultirange)
    implements UserType {
  /// @param name as `format_type` shows it
  public record Identity(int oid, int arrayOid, String name) {}

  public Identity own() {
    return isMultirange ? multirange : range;
  }

  @Override
  public String name() {
    return own().name();
  }

  public SqlType type() {
    return new SqlType(isMultirange ? TypeKind.MULTIRANGE : TypeKind.RANGE, -1, -1, null, this);
  }

  public RangeDefinition twin() {
    return new RangeDefinition(subtype, range, multirange, !isMultirange);
  }

  public RangeDefinition withName(String name) {
    Identity renamed = new Identity(own().oid(), own().arrayOid(), name);
    return isMultirange
        ? new RangeDefinition(subtype, range, renamed, true)
        : new RangeDefinition(subtype, renamed, multirange, false);
  }

  public RangeDefinition withSubtype(SqlType other) {
    return new RangeDefinition(other, range, multirange, isMultirange);
  }
}
