package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.ScanFilter;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.txnlayer.ExportedSnapshot;
import io.massifdb.txnlayer.FoundRows;
import io.massifdb.txnlayer.KeyRead;
import io.massifdb.txnlayer.RangePart;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.ScanCursor;
import io.massifdb.txnlayer.ScanPage;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.TransactionReads;
import io.massifdb.txnlayer.mirror.MirroredIndex;
import io.massifdb.txnlayer.routing.RangeLocation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Chooses who answers a read: the gateway's mirror of a table, or else the ranges together with
/// what the transaction knows and has written. Confined to the transaction's thread.
final class MergedReads implements TransactionReads {
  private final TransactionContext context;
  private final Statements statements;
  private final Timestamps timestamps;
  private final WriteSet writes;
  private final ReadSet reads;
  private final ReadAhead ahead;
  private final MirrorReads mirrors;
  private final SnapshotMover mover;
  private final RangeScanCursor.Source scans;
  private final PointReads points;

  MergedReads(
      TransactionContext context,
      Statements statements,
      Timestamps timestamps,
      WriteSet writes,
      ReadSet reads,
      ReadAhead ahead,
      MirrorReads mirrors,
      SnapshotMover mover,
      RangeScanCursor.Source scans,
      PointReads points) {
    this.context = context;
    this.statements = statements;
    this.timestamps = timestamps;
    this.writes = writes;
    this.reads = reads;
    this.ahead = ahead;
    this.mirrors = mirrors;
    this.mover = mover;
    this.scans = scans;
    this.points = points;
  }

  @Override
  public FoundRows read(List<Key> keys, ReadSpec spec) {
    return switch (spec.visibility()) {
      case SNAPSHOT -> readNow(keys, spec);
      case PRESENT -> timestamps.atPresent(() -> readNow(keys, spec));
      case PRESENT_OR_NEWER ->
          context.isolation.keepsSnapshot()
              ? new FoundRows(keys, points.checkNewest(keys))
              : read(keys, spec.atPresent());
      case NEWEST -> {
        if (keys.size() != 1) {
          throw new AssertionError("the newest version is read of one key");
        }
        yield points.getNewest(keys.getFirst(), spec.lock());
      }
    };
  }

  private FoundRows readNow(List<Key> keys, ReadSpec spec) {
    ReadView view = statements.view();
    return switch (spec.purpose()) {
      case FOLLOW, FOLLOW_SEARCHED ->
          context.isolation.followsRows()
              ? points.lockNewest(view, keys, spec)
              : new FoundRows(keys, points.get(view, keys, spec));
      case VALUE, CHECK -> new FoundRows(keys, points.get(view, keys, spec));
      case CLAIM -> new FoundRows(keys, points.claim(view, keys, spec.waitPolicy()));
      case PRESENCE -> new FoundRows(keys, points.findPresent(view, keys));
    };
  }

  @Override
  public ScanCursor scan(ScanSpec spec) {
    boolean isPlain = spec.lock() == LockStrength.NONE && spec.waitPolicy() == WaitPolicy.WAIT;
    MirroredIndex index = isPlain ? mirrors.indexOf(spec.spans().hull()) : null;
    return index == null ? scanRanges(statements.view(), spec) : scanMirror(index, spec);
  }

  private MirrorScanCursor scanMirror(MirroredIndex index, ScanSpec spec) {
    ReadView view = statements.view();
    return new MirrorScanCursor(
        context, timestamps, reads, mirrors, index, spec, rest -> scanRanges(view, rest));
  }

  private ScanCursor scanRanges(ReadView view, ScanSpec spec) {
    if (spec.lock() != LockStrength.NONE) {
      context.lifecycle.raise(Lifecycle.Event.WAIT);
    }
    return scans.of(view, spec);
  }

  @Override
  public List<@Nullable ScanPage> firstPages(List<ScanSpec> specs) {
    @Nullable ScanPage[] pages = new @Nullable ScanPage[specs.size()];
    List<Integer> remote = new ArrayList<>();
    for (int i = 0; i < specs.size(); i++) {
      ScanSpec spec = specs.get(i);
      MirroredIndex index = mirrors.indexOf(spec.spans().hull());
      if (index != null && mirrors.willAnswer(index)) {
        pages[i] = scanMirror(index, spec).firstPage();
      } else {
        remote.add(i);
      }
    }
    if (!remote.isEmpty()) {
      List<@Nullable ScanPage> read =
          new FirstPages(
                  context,
                  writes,
                  reads,
                  statements.view(),
                  remote.stream().map(specs::get).toList())
              .read();
      for (int i = 0; i < remote.size(); i++) {
        pages[remote.get(i)] = read.get(i);
      }
    }
    return Arrays.asList(pages);
  }

  @Override
  public List<RangePart> parts(KeySpans spans) {
    List<RangePart> parts = new ArrayList<>();
    Key end = spans.hull().end();
    for (KeySpans rest = spans; rest != null; ) {
      RangeLocation range = context.locate(rest.hull().start());
      KeySpan span = range.descriptor().span();
      parts.add(
          new RangePart(
              Objects.requireNonNull(rest.within(span)),
              range.descriptor().id(),
              Objects.requireNonNullElse(range.leaseholder(), context.gateway.self())));
      rest = span.end().compareTo(end) < 0 ? rest.within(new KeySpan(span.end(), end)) : null;
    }
    return parts;
  }

  @Override
  public void addReads(List<KeySpan> spans, @Nullable ScanFilter filter, boolean guard) {
    spans.forEach(span -> reads.noteScan(span, filter, guard));
  }

  @Override
  public boolean validatesReadIn(KeySpan span) {
    return reads.validatedSpans().stream().anyMatch(read -> read.span().overlaps(span));
  }

  @Override
  public <T> T withoutValidation(Supplier<T> work) {
    return reads.withoutValidation(work);
  }

  @Override
  public void moveSnapshot() {
    if ((context.isolation.validatesReads() && !timestamps.isExported())
        || (context.isolation.keepsSnapshot() && !statements.anyHasRead())) {
      mover.move();
    }
  }

  @Override
  public void catchUp() {
    timestamps.endSnapshot();
    if (context.isolation.validatesReads() && !context.readOnly && !timestamps.isKept()) {
      var _ = mover.tryMove();
    }
  }

  @Override
  public ExportedSnapshot exportSnapshot() {
    return timestamps.export();
  }

  @Override
  public boolean readAhead(List<KeyRead> upcoming) {
    return ahead.fetch(mirrors.toFetch(upcoming));
  }

  @Override
  public boolean keepReadAhead() {
    return ahead.keep();
  }

  @Override
  public void endReadAhead() {
    ahead.end();
  }
}
