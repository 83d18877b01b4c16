package io.massifdb.expression.call;

/// Port to the sequences of the session's database; a sequence is named by the oid of its relation.
public interface SequenceAccess {
  /// @param expected how many values the caller is about to ask for
  long next(long sequenceOid, int expected);

  /// The same for the default of an identity column, which takes no privilege on the sequence.
  long nextOfIdentity(long sequenceOid, int expected);

  /// Last value that this session obtained; 55000 when none.
  long current(long sequenceOid);

  long last();

  long set(long sequenceOid, long value, boolean called);
}
