package io.massifdb.sqlengine.transaction.sequence;

import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.SequencePosition;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.SequenceAccess;
import io.massifdb.sqlengine.state.authorization.AccessCheck;
import io.massifdb.sqlengine.state.sequence.SequenceReservations;
import io.massifdb.sqlengine.state.sequence.SequenceStore;
import io.massifdb.sqlengine.transaction.DrawnValues;
import io.massifdb.sqlengine.transaction.Nesting;
import io.massifdb.sqlengine.transaction.SchemaWork;
import io.massifdb.sqlengine.transaction.TransactionLocks;
import io.massifdb.sqlengine.transaction.TransactionSchema;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// nextval, currval, lastval and setval of one session.
public final class SessionSequences implements SequenceAccess {
  private final SequenceStore store;
  private final TransactionSchema schema;
  private final TransactionLocks locks;
  private final SequenceReservations reservations;
  private final BooleanSupplier readOnly;
  private final Supplier<Rights> rights;
  private final Supplier<String> temporarySchema;
  private final Nesting nesting;
  private final DrawnValues drawn;
  private final Map<Long, Long> obtained = new TreeMap<>();

  /// The sequence of the latest nextval; 0 before the first.
  private long lastSequence;

  /// What [#undoToMark] returns to; null while nothing has changed since [#mark].
  private @Nullable Obtained marked;

  private record Obtained(Map<Long, Long> values, long lastSequence) {}

  /// A repeat must not reuse the values of a sequence that was altered or restarted meanwhile.
  private record Version(long sequenceId, long version) {}

  private record Setval(Version sequence, SequencePosition position) {}

  public SessionSequences(
      SequenceStore store,
      TransactionSchema schema,
      TransactionLocks locks,
      BooleanSupplier readOnly,
      Supplier<Rights> rights,
      Supplier<String> temporarySchema,
      Nesting nesting,
      DrawnValues drawn) {
    this.nesting = nesting;
    this.drawn = drawn;
    this.temporarySchema = temporarySchema;
    this.rights = rights;
    this.store = store;
    this.schema = schema;
    this.locks = locks;
    this.reservations = new SequenceReservations(store);
    this.readOnly = readOnly;
  }

  @Override
  public long next(long sequenceOid, int expected) {
    requireWritable("nextval");
    SequenceDescriptor sequence = find(sequenceOid);
    require(sequence, "usage", "update");
    return allocate(sequence, expected);
  }

  @Override
  public long nextOfIdentity(long sequenceOid, int expected) {
    requireWritable("nextval");
    return allocate(find(sequenceOid), expected);
  }

  private long allocate(SequenceDescriptor seen, int expected) {
    SequenceDescriptor sequence = locks.lockSequence(seen);
    long sequenceOid = sequence.id();
    SchemaWork.Restart restart = schema.restartOf(sequenceOid);
    if (restart != null && !restart.hasPosition()) {
      restart.moveTo(store.position(sequence));
    }
    long value =
        restart == null
            ? drawn.draw(versionOf(sequence), () -> reservations.next(sequence, expected))
            : restart.next(sequence);
    obtain(sequenceOid, value);
    lastSequence = sequenceOid;
    return value;
  }

  private static Version versionOf(SequenceDescriptor sequence) {
    return new Version(sequence.id(), sequence.version());
  }

  private void obtain(long sequenceOid, long value) {
    if (marked == null) {
      marked = new Obtained(Map.copyOf(obtained), lastSequence);
    }
    obtained.put(sequenceOid, value);
  }

  /// Notes the answers of `currval` and `lastval` at the start of a transaction.
  public void mark() {
    marked = null;
  }

  /// Returns to those answers, so that a repeat of the transaction gets the same.
  public void undoToMark() {
    if (marked != null) {
      returnTo(marked);
    }
  }

  private void returnTo(Obtained earlier) {
    obtained.clear();
    obtained.putAll(earlier.values());
    lastSequence = earlier.lastSequence();
  }

  public SequencePosition position(SequenceDescriptor sequence) {
    SchemaWork.Restart restart = schema.restartOf(sequence.id());
    return restart != null && restart.hasPosition() ? restart.position() : store.position(sequence);
  }

  /// Returns the position, which a new start value will then leave as it is.
  public SequencePosition pin(SequenceDescriptor sequence) {
    store.pin(sequence);
    return position(sequence);
  }

  /// Null if the sequence has handed out no value since its start or restart.
  public @Nullable Long lastValue(long sequenceId) {
    if (!(schema.catalog().relation(sequenceId).orElse(null)
        instanceof SequenceDescriptor sequence)) {
      return null;
    }
    SequencePosition position = position(sequence);
    return position.called() ? position.value() : null;
  }

  public void statementRepeats(IntSupplier count) {
    reservations.statementRepeats(count);
  }

  /// Begins a statement that stands for its repetitions too. Returns an action that takes back all
  /// that it has drawn, for when it is undone.
  public Runnable beginBatch() {
    Obtained before = new Obtained(Map.copyOf(obtained), lastSequence);
    Runnable redraw = drawn.restorer();
    BooleanSupplier areSealed = drawn.watchSeals();
    Runnable putBack = reservations.beginBatch();
    return () -> {
      // Sealed values are handed out again as they are, and must not come twice.
      if (!areSealed.getAsBoolean()) {
        putBack.run();
      }
      redraw.run();
      returnTo(before);
    };
  }

  public void statementEnded() {
    statementEnded(false);
  }

  public void statementEnded(boolean mayRepeat) {
    reservations.statementEnded(mayRepeat);
  }

  /// DISCARD SEQUENCES.
  public void discard() {
    reservations.discardAll();
    forgetValues();
  }

  /// Whether `currval` has an answer for any sequence.
  public boolean hasValues() {
    return !obtained.isEmpty();
  }

  public void forgetValues() {
    obtained.clear();
    lastSequence = 0;
  }

  private void requireWritable(String function) {
    if (readOnly.getAsBoolean()) {
      throw new SqlException(
          SqlState.READ_ONLY_SQL_TRANSACTION,
          "cannot execute " + function + "() in a read-only transaction");
    }
  }

  private void require(SequenceDescriptor sequence, String privilege, String other) {
    Rights user = rights.get();
    if (!user.may(privilege, sequence) && !user.may(other, sequence)) {
      throw Rights.denied("sequence", sequence.name());
    }
  }

  private SequenceDescriptor find(long oid) {
    if (schema.catalog().relation(oid).orElse(null) instanceof SequenceDescriptor sequence) {
      AccessCheck.requireOwnTemporary(
          sequence, schema.catalog(), temporarySchema.get(), rights.get());
      return sequence;
    }
    String name = schema.catalog().relation(oid).map(it -> it.name()).orElse(Long.toString(oid));
    throw new SqlException(SqlState.WRONG_OBJECT_TYPE, "\"" + name + "\" is not a sequence");
  }

  @Override
  public long current(long sequenceOid) {
    require(find(sequenceOid), "usage", "select");
    Long value = obtained.get(sequenceOid);
    if (value == null) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "currval of sequence \"%s\" is not yet defined in this session"
              .formatted(find(sequenceOid).name()));
    }
    return value;
  }

  @Override
  public long last() {
    Long value = obtained.get(lastSequence);
    if (value == null
        || !(schema.catalog().relation(lastSequence).orElse(null)
            instanceof SequenceDescriptor sequence)) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, "lastval is not yet defined in this session");
    }
    require(sequence, "usage", "select");
    return value;
  }

  @Override
  public long set(long sequenceOid, long value, boolean called) {
    requireWritable("setval");
    SequenceDescriptor sequence = find(sequenceOid);
    require(sequence, "update", "update");
    SequenceDescriptor locked = locks.lockSequence(sequence);
    SequencePosition position = SequencePosition.checked(locked, value, called);
    reservations.discard(sequenceOid);
    SchemaWork.Restart restart = schema.restartOf(sequenceOid);
    if (restart == null) {
      // A retry would move the sequence back over the values that others have taken since.
      nesting.noteLasting();
      var _ =
          drawn.once(
              new Setval(versionOf(locked), position),
              () -> {
                store.set(locked, position);
                return 0;
              });
    } else {
      restart.moveTo(position);
    }
    if (called) {
      obtain(sequenceOid, value);
    }
    return value;
  }
}
