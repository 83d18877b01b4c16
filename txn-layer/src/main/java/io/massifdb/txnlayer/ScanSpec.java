package io.massifdb.txnlayer;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.WaitPolicy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What to scan. With a {@code program} chunks carry its encoded output, otherwise raw pairs. {@code
 * rowLimit} 0 means all; {@code chunkBytes} is about the size of a chunk (0: a default). {@code
 * seesOwnStatement}: writes of the running statement are visible too (constraint checks); {@code
 * guard}: the spans are validated at commit at every isolation level (R12: constraint checks); a
 * lock guards the rows that are found. {@code rowKeys}: a program that makes, from the output, the
 * keys that will be read next; their rows may come with the chunk.
 */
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
  public ScanSpec(
      KeySpans spans,
      boolean reverse,
      byte @Nullable [] program,
      long rowLimit,
      long chunkBytes,
      LockStrength lock,
      WaitPolicy waitPolicy,
      boolean seesOwnStatement,
      boolean guard) {
    this(
        spans,
        reverse,
        program,
        rowLimit,
        chunkBytes,
        lock,
        waitPolicy,
        seesOwnStatement,
        guard,
        null);
  }

  /** All raw pairs of a span in key order. */
  public static ScanSpec all(KeySpan span) {
    return new ScanSpec(
        KeySpans.of(span), false, null, 0, 0, LockStrength.NONE, WaitPolicy.WAIT, false, false);
  }

  /** Runs a program over a span in key order. */
  public static ScanSpec program(KeySpan span, byte[] program) {
    return all(span).withProgram(program);
  }

  public ScanSpec withProgram(byte @Nullable [] newProgram) {
    return new ScanSpec(
        spans,
        reverse,
        newProgram,
        rowLimit,
        chunkBytes,
        lock,
        waitPolicy,
        seesOwnStatement,
        guard,
        rowKeys);
  }

  public ScanSpec withRowKeys(byte[] keys) {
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
        keys);
  }

  public ScanSpec withLimit(long newRowLimit) {
    return new ScanSpec(
        spans,
        reverse,
        program,
        newRowLimit,
        chunkBytes,
        lock,
        waitPolicy,
        seesOwnStatement,
        guard,
        rowKeys);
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
    return new ScanSpec(
        spans,
        !reverse,
        program,
        rowLimit,
        chunkBytes,
        lock,
        waitPolicy,
        seesOwnStatement,
        guard,
        rowKeys);
  }

  /** As a constraint check: sees the running statement's writes and is validated at commit. */
  public ScanSpec asCheck() {
    return new ScanSpec(
        spans, reverse, program, rowLimit, chunkBytes, lock, waitPolicy, true, true);
  }

  public ScanSpec withLock(LockStrength other) {
    return other == lock
        ? this
        : new ScanSpec(
            spans,
            reverse,
            program,
            rowLimit,
            chunkBytes,
            other,
            waitPolicy,
            seesOwnStatement,
            guard,
            rowKeys);
  }

  /** The same scan of just these rows, in key order. */
  public ScanSpec ofRows(List<Key> keys) {
    return new ScanSpec(
        new KeySpans(keys.stream().map(KeySpan::of).toList()),
        false,
        program,
        0,
        chunkBytes,
        lock,
        waitPolicy,
        seesOwnStatement,
        guard);
  }
}
