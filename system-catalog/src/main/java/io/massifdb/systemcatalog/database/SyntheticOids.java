package io.massifdb.systemcatalog.database;

import java.util.stream.LongStream;

/// Oids for objects that have none in the descriptors because nothing but their table refers to
/// them: defaults, CHECK and FOREIGN KEY constraints, the rule of a view. They are made of the
/// table's oid and a small number, with the highest of 32 bits set, so that they meet no oid of a
/// relation; they are unique within their own catalog as long as table ids stay below 2^20.
public final class SyntheticOids {
  private static final long HIGH_BIT = 0x8000_0000L;
  private static final int NUMBER_BITS = 11;
  static final int NUMBER_MAX = (1 << NUMBER_BITS) - 1;
  private static final long OID_MASK = 0xffff_ffffL;

  private SyntheticOids() {}

  public static long of(long tableOid, int number) {
    return (HIGH_BIT | (tableOid << NUMBER_BITS) | number) & OID_MASK;
  }

  /// Returns the ids, up to `highestId`, from which the oid could have been derived.
  static LongStream owners(long oid, long highestId) {
    long period = HIGH_BIT >> NUMBER_BITS;
    return (oid & HIGH_BIT) == 0
        ? LongStream.empty()
        : LongStream.iterate(
            (oid & ~HIGH_BIT) >> NUMBER_BITS, id -> id <= highestId, id -> id + period);
  }
}
