package io.massifdb.txnlayer;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.ScanFilter;
import io.massifdb.kvapi.WaitPolicy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Describes a scan.
///
/// @param program if present, chunks carry its encoded output instead of raw pairs
/// @param rowLimit 0 means all rows
/// @param chunkBytes the approximate size of a chunk; 0 for the default
/// @param lock taken on the rows that are found, which it also guards
/// @param seesOwnStatement whether the running statement's writes are visible, as constraint checks
///   need
/// @param guard whether the commit validates the spans at every isolation level (R12)
/// @param rowKeys a program that derives from the output the keys to be read next, so that the
///   range can send their rows along
public record ScanSpec(
    KeySpans spans,
    boolean reverse,
    byte @Nullable [] program,
    long rowLimit,
    long chunkBytes,
    LockStrength lock,
    WaitPolicy waitPolicy,
    boolean seesOwnStatement,
    boolean guard,
    byte @Nullable [] rowKeys) {
  /// Returns a scan of raw keys and values, without a limit or locks.
  public static ScanSpec all(KeySpans spans) {
    return new ScanSpec(
        spans, false, null, 0, 0, LockStrength.NONE, WaitPolicy.WAIT, false, false, null);
  }

  public static ScanSpec all(KeySpan span) {
    return all(KeySpans.of(span));
  }

  /// Returns what the scan takes from its spans, or null if it takes all that they hold.
  public @Nullable ScanFilter filter() {
    return program == null ? null : new ScanFilter(program, lock != LockStrength.NONE);
  }

  public ScanSpec withProgram(byte @Nullable [] newProgram) {
    return with(spans, reverse, newProgram, rowLimit, rowKeys);
  }

  public ScanSpec withRowKeys(byte[] keys) {
    return with(spans, reverse, program, rowLimit, keys);
  }

  public ScanSpec withLimit(long newRowLimit) {
    return over(spans, newRowLimit);
  }

  public ScanSpec over(KeySpans newSpans, long newRowLimit) {
    return with(newSpans, reverse, program, newRowLimit, rowKeys);
  }

  public ScanSpec withLock(LockStrength newLock, WaitPolicy newWaitPolicy) {
    return new ScanSpec(
        spans,
        reverse,
        program,
        rowLimit,
        chunkBytes,
        newLock,
        newWaitPolicy,
        seesOwnStatement,
        guard,
        rowKeys);
  }

  public ScanSpec reversed() {
    return with(spans, !reverse, program, rowLimit, rowKeys);
  }

  /// Returns this scan as a constraint check, which sees the running statement's writes and is a
  /// guard.
  public ScanSpec asCheck() {
    return new ScanSpec(
        spans, reverse, program, rowLimit, chunkBytes, lock, waitPolicy, true, true, null);
  }

  /// Returns this scan as a guard. That reads its rows anew, so none are sent along.
  public ScanSpec asGuard() {
    return new ScanSpec(
        spans,
        reverse,
        program,
        rowLimit,
        chunkBytes,
        lock,
        waitPolicy,
        seesOwnStatement,
        true,
        null);
  }

  /// Returns this scan restricted to the keys, which must be ascending.
  public ScanSpec ofRows(List<Key> keys) {
    return with(new KeySpans(keys.stream().map(KeySpan::of).toList()), false, program, 0, null);
  }

  private ScanSpec with(
      KeySpans spans,
      boolean reverse,
      byte @Nullable [] program,
      long rowLimit,
      byte @Nullable [] rowKeys) {
    return new ScanSpec(
        spans,
        reverse,
        program,
        rowLimit,
        chunkBytes,
        lock,
        waitPolicy,
        seesOwnStatement,
        guard,
        rowKeys);
  }
}
