package io.massifdb.rangestore.evaluation;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.ScanFilter;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.port.ScanEvaluator;
import io.massifdb.rangestore.intents.Intent;
import io.massifdb.rangestore.intents.IntentCursor;
import io.massifdb.rangestore.lease.RecentWrites;
import io.massifdb.rangestore.mvcc.ErasureEditor;
import io.massifdb.rangestore.mvcc.MvccReader;
import io.massifdb.rangestore.mvcc.MvccWriter;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One page of a [Request.Upkeep.Erase]: the rows that were read at S, and what becomes of each
/// (R20). Confined to one thread.
public final class ErasurePage {
  private static final int ROWS_BETWEEN_LOOKS = 64;

  private final Request.Upkeep.Erase request;
  private final TransactionHeader header;
  private final List<KeyValue> rows;
  private final @Nullable Key resume;

  /// The places of the rows that the program selects or fails on.
  private final BitSet selected;

  private final BitSet failed;

  private ErasurePage(
      Request.Upkeep.Erase request,
      TransactionHeader header,
      List<KeyValue> rows,
      @Nullable Key resume,
      BitSet selected,
      BitSet failed) {
    this.request = request;
    this.header = header;
    this.rows = rows;
    this.resume = resume;
    this.selected = selected;
    this.failed = failed;
  }

  /// Runs the program over the rows of a scan. It needs no latches.
  public static ErasurePage select(
      Request.Upkeep.Erase request,
      TransactionHeader header,
      Answer.Pairs read,
      ScanEvaluator programs,
      LongSupplier nanos) {
    List<KeyValue> rows = read.pairs();
    BitSet selected = new BitSet();
    BitSet failed = new BitSet();
    byte[] program = request.program();
    int count = rows.size();
    if (program == null) {
      selected.set(0, count);
    } else {
      ScanEvaluator.Selection selection = programs.selection(new ScanFilter(program, true));
      long until = nanos.getAsLong() + ScanPageLimits.of(program).nanos();
      for (int i = 0; i < count; i++) {
        Work.checkpoint();
        KeyValue row = rows.get(i);
        try {
          selected.set(
              i, selection.of(row.key().bytes(), Objects.requireNonNull(row.value())) != null);
        } catch (ScanEvaluator.ProgramFailure _) {
          // The sender's own scan of the row reports the failure.
          selected.set(i);
          failed.set(i);
        }
        if (failed.get(i)
            || ((i + 1) % ROWS_BETWEEN_LOOKS == 0 && nanos.getAsLong() - until >= 0)) {
          count = i + 1;
        }
      }
    }
    Key resume = count < rows.size() ? rows.get(count).key() : read.resume();
    return new ErasurePage(request, header, rows.subList(0, count), resume, selected, failed);
  }

  /// Returns the hull of the selected rows, or null if there are none.
  public @Nullable KeySpan span() {
    return selected.isEmpty()
        ? null
        : new KeySpan(
            rows.get(selected.nextSetBit(0)).key(), rows.get(selected.length() - 1).key().next());
  }

  public List<Key> selectedKeys() {
    return selected.stream().mapToObj(i -> rows.get(i).key()).toList();
  }

  /// Returns the answer to a page without a [#span].
  public Answer.Erased untouched() {
    return new Answer.Erased(0, rows.size(), Timestamp.ZERO, List.of(), List.of(), resume);
  }

  /// Writes the deletions of the selected rows that nobody else has touched. The caller holds the
  /// write latch of the [#span].
  ///
  /// @param locked the selected rows that others have locked
  /// @param at gives the timestamp of the intents, if any are written (R4)
  public Answer.Erased erase(
      MvccReader reader,
      RecentWrites recent,
      Set<Key> locked,
      Supplier<Timestamp> at,
      MvccWriter writer) {
    KeySpan span = Objects.requireNonNull(span());
    Set<Key> changed = changedSinceRead(reader, recent, span);
    NavigableSet<Key> kept = new TreeSet<>();
    Map<Key, Timestamp> erasedEarlier = new HashMap<>();
    readIntents(reader, span, kept, erasedEarlier);
    Set<Key> withIntents = Set.copyOf(kept);

    List<KeyValue> free = new ArrayList<>(selected.cardinality());
    List<Key> left = new ArrayList<>();
    BitSet erased = new BitSet();
    Timestamp highest = Timestamp.ZERO;
    for (int i = selected.nextSetBit(0); i < selected.length(); i++) {
      Key key = rows.get(i).key();
      if (!selected.get(i)) {
        kept.add(key);
      } else if (!(failed.get(i)
          || has(withIntents, key)
          || has(changed, key)
          || has(locked, key))) {
        free.add(rows.get(i));
        erased.set(i);
      } else if (erasedEarlier.containsKey(key)) {
        highest = Timestamp.max(highest, erasedEarlier.get(key));
        erased.set(i);
      } else {
        kept.add(key);
        left.add(key);
      }
    }
    if (!free.isEmpty()) {
      Intent deletion = deletionAt(at.get());
      new ErasureEditor(reader, writer, deletion, header.readTimestamp(), kept).delete(free);
      highest = Timestamp.max(highest, deletion.timestamp());
    }
    List<KeySpan> stretches = request.listsRows() ? stretches(erased) : List.of();
    return new Answer.Erased(erased.cardinality(), rows.size(), highest, stretches, left, resume);
  }

  /// Most pages meet nobody, and then no key is hashed.
  private static boolean has(Set<Key> keys, Key key) {
    return !keys.isEmpty() && keys.contains(key);
  }

  /// A version at S itself counts too, since only those below S are erased. A load of the
  /// transaction can have left one.
  private Set<Key> changedSinceRead(MvccReader reader, RecentWrites recent, KeySpan span) {
    Timestamp before = new Timestamp(header.readTimestamp().value() - 1);
    return recent.isUnwrittenAfter(span, before)
        ? Set.of()
        : Set.copyOf(reader.changedRows(span, before, Timestamp.MAX, null, Integer.MAX_VALUE));
  }

  /// @param erasedEarlier receives the intents of a try whose answer was lost (R9)
  private void readIntents(
      MvccReader reader, KeySpan span, Set<Key> all, Map<Key, Timestamp> erasedEarlier) {
    try (IntentCursor intents = reader.intentsIn(span)) {
      while (intents.advance()) {
        all.add(intents.key());
        Intent intent = intents.intent();
        if (intent.isOf(header.id()) && intent.holds(request.sequence())) {
          erasedEarlier.put(intents.key(), intent.timestamp());
        }
      }
    }
  }

  private Intent deletionAt(Timestamp at) {
    return new Intent(
        header.id(),
        Objects.requireNonNull(header.anchor()),
        header.gateway(),
        at,
        List.of(new Intent.Provisional(request.sequence(), null)));
  }

  private List<KeySpan> stretches(BitSet erased) {
    List<KeySpan> spans = new ArrayList<>();
    for (int from = erased.nextSetBit(0); from >= 0; ) {
      int to = erased.nextClearBit(from);
      spans.add(new KeySpan(rows.get(from).key(), rows.get(to - 1).key().next()));
      from = erased.nextSetBit(to);
    }
    return spans;
  }
}
