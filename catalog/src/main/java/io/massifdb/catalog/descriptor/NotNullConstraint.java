package io.massifdb.catalog.descriptor;

/// The NOT NULL constraint of a column or a domain.
///
/// @param name empty for the default, which [NotNullNames] derives
/// @param noInherit NO INHERIT, which keeps the table out of a tree of partitions that requires the
///   constraint
/// @param standalone whether a statement has declared or renamed it apart from its column
public record NotNullConstraint(String name, boolean noInherit, boolean standalone) {
  public static final NotNullConstraint UNNAMED = new NotNullConstraint("", false, false);

  public boolean isNamed() {
    return !name.isEmpty();
  }

  public NotNullConstraint withName(String newName) {
    return new NotNullConstraint(newName, noInherit, standalone);
  }

  public NotNullConstraint withNoInherit(boolean newNoInherit) {
    return new NotNullConstraint(name, newNoInherit, standalone);
  }

  public NotNullConstraint asStandalone() {
    return new NotNullConstraint(name, noInherit, true);
  }
}
