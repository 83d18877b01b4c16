package io.massifdb.rangestore.versions;

import io.massifdb.kvapi.Contention;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.admission.Work;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A cursor over one or more spans in key order.
public final class ForwardCursor extends VersionCursor {
  private final List<KeySpan> spans;
  private KeySpan span;
  private int nextSpan = 1;

  /// The start of the current span, or the end of the last dead span in it.
  private Key from;

  /// How many more steps to try towards [#from] before seeking.
  private int steps;

  /// Whether the last span was reached by steps. If so, the next one is tried that way too.
  private boolean isNear = true;

  private boolean isPositioned;

  /// The iterator's key, or null at its end. It is cached because reading it is costly.
  private byte @Nullable [] current;

  /// The row of the entry that [#nextEntry] returned.
  private Key row = Key.MIN;

  /// The last row that had a version above the cursor's timestamp.
  private @Nullable Key newerRow;

  private Timestamp newest = Timestamp.ZERO;

  /// The timestamp of the version that the cursor saw last.
  private Timestamp seen = Timestamp.ZERO;

  private @Nullable NewerVersions newer;

  /// Receives the versions above the cursor's timestamp, each before its row is returned.
  public interface NewerVersions {
    /// If not, the cursor seeks over them.
    boolean wantsMore();

    /// @param value null for a deletion
    void passed(Key key, Timestamp at, byte @Nullable [] value);
  }

  public ForwardCursor(Source source, KeySpans spans, Timestamp at) {
    super(source, spans, at);
    this.spans = spans.all();
    span = this.spans.getFirst();
    from = span.start();
  }

  @Override
  public boolean advance() {
    for (byte[] encoded = nextEntry(); encoded != null; encoded = nextEntry()) {
      Timestamp written = VersionKey.timestampOf(encoded);
      if (written.isAfter(at)) {
        noteNewer();
        passNewer(written);
        Work.checkpoint();
        continue;
      }
      seen = written;
      newest = Timestamp.max(newest, written);
      byte[] stored = iterator.value();
      byte[] live = Version.valueOf(stored);
      isRowErased = Version.isErased(stored);
      leaveRow(live == null ? written : null);
      if (live != null) {
        key = row;
        value = live;
        return true;
      }
      Work.checkpoint();
    }
    return false;
  }

  public void reportNewerTo(NewerVersions receiver) {
    newer = receiver;
  }

  /// The timestamp of the current row's version.
  public Timestamp written() {
    return seen;
  }

  /// Has another transaction a version above the cursor's timestamp and at or below `to`?
  public boolean findsForeignVersion(Timestamp to, @Nullable TransactionId own) {
    for (byte[] encoded = nextEntry(); encoded != null; encoded = nextEntry()) {
      Timestamp written = VersionKey.timestampOf(encoded);
      if (!written.isAfter(at)) {
        leaveRow(tracker != null && Version.isDeletion(iterator.value()) ? written : null);
        continue;
      }
      noteNewer();
      if (written.isAfter(to)) {
        seek(VersionKey.encode(row, to));
      } else if (Version.writerOf(written, iterator.value()).equals(own)) {
        step();
      } else {
        return true;
      }
    }
    return false;
  }

  /// Moves past the next row for which [#findsForeignVersion] holds, and returns its key. Returns
  /// null at the end.
  public @Nullable Key passChangedRow(Timestamp to, @Nullable TransactionId own) {
    if (!findsForeignVersion(to, own)) {
      return null;
    }
    Key changed = row;
    leaveRow(null);
    return changed;
  }

  /// Moves past the next row that has a version, whether it is live or not, and returns its key.
  /// Returns null at the end.
  public @Nullable Key passRow() {
    byte[] encoded = nextEntry();
    if (encoded == null) {
      return null;
    }
    Timestamp written = VersionKey.timestampOf(encoded);
    boolean isDead = !written.isAfter(at) && Version.isDeletion(iterator.value());
    Key passed = row;
    leaveRow(isDead ? written : null);
    return passed;
  }

  /// Describes the version that [#findsForeignVersion] has just found.
  public Contention change() {
    byte[] encoded = Objects.requireNonNull(current);
    return Contention.changed(
        VersionKey.keyOf(encoded),
        Version.writerOf(VersionKey.timestampOf(encoded), iterator.value()));
  }

  /// Returns an upper bound for the versions seen since the last call, including deletions.
  public Timestamp takeNewest() {
    Timestamp taken = Timestamp.max(newest, unseen);
    newest = Timestamp.ZERO;
    return tracker == null ? taken : Timestamp.max(taken, tracker.newestSkipped());
  }

  /// Returns the next entry that is inside a span and outside all dead spans.
  private byte @Nullable [] nextEntry() {
    if (!isPositioned) {
      isPositioned = true;
      beginSpan();
      seek(VersionKey.lowerBound(from));
    }
    for (byte[] encoded = current; encoded != null; encoded = current) {
      Key candidate = VersionKey.keyOf(encoded);
      if (candidate.compareTo(from) < 0) {
        approach(candidate, encoded);
      } else if (candidate.compareTo(span.end()) >= 0) {
        enterSpan(candidate);
      } else if (!skipsDeadSpan(candidate)) {
        row = candidate;
        return encoded;
      }
    }
    endSpan();
    return null;
  }

  private void beginSpan() {
    from = span.start();
    track(span, false);
    skipsDeadSpan(from);
  }

  private void endSpan() {
    if (tracker != null) {
      tracker.exhausted();
    }
  }

  /// Moves [#from] past the dead spans at the position, if there are any.
  private boolean skipsDeadSpan(Key position) {
    Key behind = tracker == null ? null : tracker.skip(position);
    if (behind != null) {
      from = behind;
      steps = 0;
    }
    return behind != null;
  }

  /// Goes on with the next span that does not end before the candidate, or ends the walk.
  private void enterSpan(Key candidate) {
    endSpan();
    while (nextSpan < spans.size()) {
      span = spans.get(nextSpan++);
      if (candidate.compareTo(span.end()) < 0) {
        steps = isNear ? STEPS_MAX : 0;
        isNear = true;
        beginSpan();
        return;
      }
    }
    current = null;
  }

  /// Moves towards [#from]. It tries steps before a seek, because spans are often close together.
  private void approach(Key candidate, byte[] encoded) {
    if (steps > 0) {
      steps--;
      step();
      return;
    }
    isNear = false;
    byte[] start = VersionKey.lowerBound(from);
    // Versions of a neighbour may lie above the bound: see VersionKey.
    boolean isBelow = Arrays.compareUnsigned(encoded, start) < 0;
    seek(isBelow ? start : VersionKey.afterAllVersions(candidate));
  }

  private void noteNewer() {
    newerRow = row;
    passed(row, null, 1);
  }

  private void passNewer(Timestamp written) {
    if (newer != null && newer.wantsMore()) {
      newer.passed(row, written, Version.valueOf(iterator.value()));
      step();
      return;
    }
    step();
    byte[] next = current;
    if (next != null
        && VersionKey.isVersionOf(row, next)
        && VersionKey.timestampOf(next).isAfter(at)) {
      seek(VersionKey.encode(row, at));
    }
  }

  /// Moves past the row from its visible version. `deleted` is that version's timestamp if it is a
  /// deletion.
  private void leaveRow(@Nullable Timestamp deleted) {
    Timestamp deletedAt = row.equals(newerRow) ? null : deleted;
    if (span.isPoint()) {
      enterSpan(row);
    } else if (tracker != null && tracker.hasSpansAhead() && tracker.maySkip(row.next())) {
      // A step could lead through all the engine's tombstones in the dead span.
      passed(row, deletedAt, 1);
      if (!skipsDeadSpan(row.next())) {
        skipOlder();
      }
    } else {
      passed(row, deletedAt, skipOlder());
    }
  }

  /// Returns how many versions of the row it touched.
  private int skipOlder() {
    for (int touched = 1; touched <= STEPS_MAX; touched++) {
      step();
      if (current == null || !VersionKey.isVersionOf(row, current)) {
        return touched;
      }
    }
    seek(VersionKey.afterAllVersions(row));
    return STEPS_MAX + 1;
  }

  private void step() {
    iterator.next();
    arrive();
  }

  private void seek(byte[] target) {
    iterator.seek(target);
    arrive();
  }

  private void arrive() {
    current = iterator.isValid() ? iterator.key() : null;
  }
}
