package io.massifdb.backup.export;

import io.massifdb.backup.archive.DataFile;
import io.massifdb.backup.manifest.BackupContents;
import io.massifdb.backup.manifest.BackupJobCodec;
import io.massifdb.backup.manifest.BackupSpec;
import io.massifdb.backup.manifest.ExportPart;
import io.massifdb.backup.manifest.Exported;
import io.massifdb.backup.manifest.ObjectSize;
import io.massifdb.cluster.job.JobErrors;
import io.massifdb.cluster.job.JobProgress;
import io.massifdb.cluster.job.JobRun;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.txnlayer.routing.RangeLocation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Coordinates one run of a backup. It divides the spans that no checkpoint covers by range, sends
/// each piece to the range's leaseholder, and stores each reply as a checkpoint. If a node fails,
/// the others finish their pieces, and the next run divides the rest again.
final class ExportRound {
  private static final Duration BUDGET = Duration.ofSeconds(30);

  private final BackupServices services;
  private final ExportCalls calls;
  private final JobRun run;
  private final BackupSpec spec;
  private final ReentrantLock lock = new ReentrantLock();
  private final List<Exported> done = new ArrayList<>();
  private int piecesLeft;
  private long rows;
  private long bytes;
  private volatile @Nullable RuntimeException fatal;

  ExportRound(BackupServices services, ExportCalls calls, JobRun run, BackupSpec spec) {
    this.services = services;
    this.calls = calls;
    this.run = run;
    this.spec = spec;
  }

  /// Returns what this run and the earlier ones have exported, in key order.
  List<Exported> export(List<ExportPart> parts, Destination destination) {
    for (byte[] entry : run.checkpoints()) {
      if (entry.length > 0) {
        var _ = add(BackupJobCodec.decodeExported(entry), /* endsPiece= */ false);
      }
    }
    Map<Long, List<List<ExportPart>>> pieces = piecesByRange(parts);
    Map<Long, NodeId> nodes =
        pieces.isEmpty() ? Map.of() : calls.survey(spec, destination, List.copyOf(pieces.keySet()));
    Map<NodeId, Deque<List<ExportPart>>> queues = new TreeMap<>();
    pieces.forEach((range, ofRange) -> {
      NodeId node = Objects.requireNonNull(nodes.get(range));
      queues.computeIfAbsent(node, _ -> new ConcurrentLinkedDeque<>()).addAll(ofRange);
      piecesLeft += ofRange.size();
    });
    work(queues);
    // A node of an older release may have run the job before, and left totals that are too low.
    run.checkpoint(new byte[0], _ -> new JobProgress(1, rows, bytes));
    done.sort(Comparator.comparing(exported -> exported.span().start()));
    return done;
  }

  /// A piece lies within one range and between two checkpoints, so files never overlap.
  private Map<Long, List<List<ExportPart>>> piecesByRange(List<ExportPart> parts) {
    Map<Long, List<List<ExportPart>>> pieces = new LinkedHashMap<>();
    for (KeySpan gap : BackupContents.gaps(done)) {
      List<ExportPart> missing = ExportPart.within(parts, gap);
      if (missing.isEmpty()) {
        continue;
      }
      KeySpan rest = ExportPart.hull(missing);
      List<RangeLocation> ranges = services.history().changes().ranges(rest, BUDGET);
      for (int i = 0; i < ranges.size() && rest != null; i++) {
        // The ranges are hints, which may be stale: the pieces must cover all keys regardless.
        RangeDescriptor range = ranges.get(i).descriptor();
        Key end = i == ranges.size() - 1 ? rest.end() : range.span().end();
        KeySpan bounds = rest.before(end);
        List<ExportPart> piece = bounds == null ? List.of() : ExportPart.within(missing, bounds);
        if (!piece.isEmpty()) {
          pieces.computeIfAbsent(range.id().value(), _ -> new ArrayList<>()).add(piece);
        }
        rest = rest.from(end);
      }
      if (rest != null) {
        throw new AssertionError("no range has " + rest);
      }
    }
    return pieces;
  }

  /// Returns when all workers have ended, so that none adds a checkpoint during the next run.
  private void work(Map<NodeId, Deque<List<ExportPart>>> queues) {
    long concurrency = services.settings().get(BackupSettings.NODE_CONCURRENCY);
    List<CompletableFuture<Optional<RuntimeException>>> workers = new ArrayList<>();
    queues.forEach((node, queue) -> {
      for (long i = Math.min(concurrency, queue.size()); i > 0; i--) {
        workers.add(calls.inBackground(() -> drain(node, queue)));
      }
    });
    List<RuntimeException> failures = new ArrayList<>();
    workers.forEach(worker -> calls.join(worker).ifPresent(failures::add));
    if (fatal != null) {
      throw fatal;
    }
    if (!failures.isEmpty()) {
      throw failures.getFirst();
    }
  }

  private Optional<RuntimeException> drain(NodeId node, Deque<List<ExportPart>> queue) {
    try {
      for (List<ExportPart> piece = queue.poll(); piece != null; piece = queue.poll()) {
        while (!piece.isEmpty() && fatal == null) {
          run.check();
          Exported exported = calls.export(node, spec, piece);
          piece = ExportPart.within(piece, new KeySpan(exported.span().end(), Key.MAX));
          JobProgress step = add(exported, piece.isEmpty());
          run.checkpoint(BackupJobCodec.encode(exported), stored -> stored.plus(step));
        }
      }
      return Optional.empty();
    } catch (RuntimeException e) {
      if (fatal == null && !JobErrors.isTransient(e)) {
        fatal = e;
      }
      return Optional.of(e);
    }
  }

  /// Returns the rows and bytes of this export alone, with an estimate for the whole job.
  private JobProgress add(Exported exported, boolean endsPiece) {
    long newRows = exported.sizes().stream().mapToLong(ObjectSize::rows).sum();
    long newBytes = exported.files().stream().mapToLong(DataFile::bytes).sum();
    lock.lock();
    try {
      done.add(exported);
      piecesLeft -= endsPiece ? 1 : 0;
      rows += newRows;
      bytes += newBytes;
      return new JobProgress((double) done.size() / (done.size() + piecesLeft), newRows, newBytes);
    } finally {
      lock.unlock();
    }
  }
}
