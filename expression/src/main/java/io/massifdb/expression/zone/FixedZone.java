package io.massifdb.expression.zone;

/// A zone whose offset never changes.
record FixedZone(int offset, String abbreviation) implements Zone {
  @Override
  public int offsetAt(long instant) {
    return offset;
  }

  @Override
  public int offsetOfLocal(long local) {
    return offset;
  }

  @Override
  public String abbreviationAt(long instant) {
    return abbreviation;
  }

  @Override
  public boolean isFixed() {
    return true;
  }
}
