package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.prefetch.PagePrefetcher;
import io.massifdb.txnlayer.prefetch.PrefetchQueue.Prefetched;
import io.massifdb.txnlayer.prefetch.RangePrefetcher;
import io.massifdb.txnlayer.prefetch.ScanOrder;
import io.massifdb.txnlayer.prefetch.ScanPart;
import io.massifdb.txnlayer.routing.RangeSender;
import io.massifdb.txnlayer.routing.SendOutcome;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decides what a [RangeScanCursor] reads ahead (ADR 0031). A page counts as read only when the
/// scan takes it.
///
/// A scan with a limit or with locks may never need its later ranges, so it reads ahead only where
/// they are distant, and only once it has passed the end of a range. Those reads wait for no
/// transaction, which could close a cycle that the scan itself would not. They also take no locks,
/// so a locking scan can use only the pages without rows. At its snapshot it would find none there
/// either (R3). Confined to the transaction's thread, except [#read].
final class ScanPrefetch {
  private final TransactionContext context;
  private final Timestamps timestamps;
  private final WriteSet writes;
  private final RangeSender sender;
  private final ScanSpec spec;
  private final ScanOrder order;
  private final int position;
  private final Requests requests;
  private final PagePrefetcher pages;
  private final RangePrefetcher ranges;
  private boolean hasPassedRange;

  /// Builds the scan's requests. For those without a lock, any thread may call it.
  interface Requests {
    Request of(
        KeySpans part,
        long rowLimit,
        List<KeyValue> overlay,
        LockStrength lock,
        WaitPolicy waitPolicy);
  }

  /// @param position the scan sees the transaction's writes up to it
  ScanPrefetch(
      TransactionContext context,
      Timestamps timestamps,
      WriteSet writes,
      ScanSpec spec,
      ScanOrder order,
      int position,
      Requests requests) {
    this.context = context;
    this.timestamps = timestamps;
    this.writes = writes;
    this.sender = context.gateway.sender();
    this.spec = spec;
    this.order = order;
    this.position = position;
    this.requests = requests;
    this.pages = new PagePrefetcher(sender.cache(), context.gateway.scheduler());
    this.ranges = new RangePrefetcher(sender.cache(), context.gateway.scheduler(), order);
  }

  /// Returns whether a scan whose pages have this row limit can use whatever is read ahead.
  boolean wantsAll(long pageRows) {
    return pageRows == 0 && !locks();
  }

  private boolean locks() {
    return spec.lock() != LockStrength.NONE;
  }

  /// Returns whether the scan would wait for two distant requests in turn. It should then [#start]
  /// before its first page, which saves at least as much as the gateway's own call for the snapshot
  /// costs.
  boolean startsAtOnce(long pageRows) {
    KeySpans first = wantsAll(pageRows) ? firstPartIfDistant(spec.spans()) : null;
    KeySpans others = first == null ? null : order.after(spec.spans(), order.end(first));
    return others != null && firstPartIfDistant(others) != null;
  }

  private @Nullable KeySpans firstPartIfDistant(KeySpans spans) {
    KeySpans part = order.firstCachedPart(spans, sender.cache());
    return part != null
            && sender.leaseholderDistanceNanos(part.hull().start()) >= RangeSender.DISTANT_NANOS
        ? part
        : null;
  }

  void start(TransactionHeader header) {
    ranges.expectLittle();
    fetch(spec.spans(), header, 0);
  }

  void learnOutput(int bytes) {
    ranges.learn(bytes);
  }

  /// @param full whether the page ended at a limit, and not at the end of its spans
  void learnPage(KeySpan covered, long visited, boolean full, long pageRows) {
    hasPassedRange |= !full;
    if (guessesPages(pageRows)) {
      pages.learn(covered, visited, full);
    }
  }

  private boolean guessesPages(long pageRows) {
    return wantsAll(pageRows) && order == ScanOrder.ASCENDING && spec.spans().isSingle();
  }

  /// Returns the page with which `rest` begins, or null if the scan must read it itself.
  @Nullable Prefetched take(KeySpans rest, TransactionHeader header, long pageRows) {
    // At the present timestamp a locking scan only rereads rows that it has found.
    if (hasPassedRange
        && !wantsAll(pageRows)
        && !(locks() && timestamps.readsPresent())
        && firstPartIfDistant(rest) != null) {
      ranges.expectLittle();
      fetch(rest, header, pageRows);
    }
    ScanPart.View view = view(header);
    Prefetched page = pages.take(rest, view, pageRows);
    return page != null ? page : ranges.take(rest, view, pageRows);
  }

  /// Returns the part of the spans that precedes all that is being read ahead.
  KeySpans before(KeySpans part) {
    return pages.before(ranges.before(part));
  }

  /// Starts to read the next parts of `rest`.
  void fetch(KeySpans rest, TransactionHeader header, long pageRows) {
    ScanPart.Source source = spans -> partOf(spans, header, pageRows);
    ranges.fetch(rest, pages.end(), source);
    KeySpans near = guessesPages(pageRows) ? ranges.gap(rest) : null;
    if (near != null) {
      pages.fetch(near.hull(), source);
    }
  }

  private ScanPart.View view(TransactionHeader header) {
    return new ScanPart.View(header.readTimestamp(), Math.min(position, writes.position()));
  }

  /// The part takes its buffered writes along now. If a flush sends them meanwhile, the range finds
  /// the same values in their intents.
  private ScanPart partOf(KeySpans spans, TransactionHeader header, long pageRows) {
    OverlaidSpans overlaid =
        OverlaidSpans.of(writes, spans, position, OverlaidSpans.WRITES_MAX, order);
    boolean keepsPolicy = wantsAll(pageRows) || (!locks() && spec.waitPolicy() != WaitPolicy.WAIT);
    WaitPolicy policy = keepsPolicy ? spec.waitPolicy() : WaitPolicy.NO_WAIT;
    return new ScanPart(
        overlaid.spans(),
        view(header),
        locks() ? 1 : pageRows,
        (part, rowLimit) ->
            read(
                header,
                requests.of(part, rowLimit, overlaid.writesIn(part), LockStrength.NONE, policy)));
  }

  private @Nullable Answer read(TransactionHeader header, Request scan) {
    SendOutcome outcome =
        sender.sendToOneRange(header, List.of(scan), context.deadline(), context.cancellation);
    return outcome instanceof SendOutcome.Answered answered
            && isUsable(answered.answers().getFirst())
        ? answered.answers().getFirst()
        : null;
  }

  private boolean isUsable(Answer answer) {
    return switch (answer) {
      case Answer.Pairs page -> !locks() || page.pairs().isEmpty();
      case Answer.Output page -> !locks() || page.rows() == 0;
      default -> false;
    };
  }

  void close() {
    ranges.close();
  }
}
