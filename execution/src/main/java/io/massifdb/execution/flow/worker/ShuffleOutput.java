package io.massifdb.execution.flow.worker;

import io.massifdb.execution.flow.FlowFrame;
import io.massifdb.expression.codec.BatchCodec;
import io.massifdb.expression.vector.Batch;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The partitions of one flow that wait to be pulled, each with its own credit.
///
/// The flow blocks on a partition without credit, unless the reader of another partition is waiting
/// for rows. In that case it continues and spills the rows without credit to disk. So no reader
/// waits for a flow that waits for a reader, and no order of pulls can deadlock.
///
/// Thread-safe; a [Writer] is confined to the flow's thread, which alone touches the disk.
final class ShuffleOutput {
  private final List<FlowOutbox> outboxes = new ArrayList<>();

  /// The writer replaces it before it looks at the outboxes, so that it misses no pull.
  private volatile CompletableFuture<Boolean> pulled = new CompletableFuture<>();

  ShuffleOutput(int partitions, int creditBytes) {
    for (int i = 0; i < partitions; i++) {
      outboxes.add(new FlowOutbox(creditBytes));
    }
  }

  CompletableFuture<FlowFrame> pull(int partition, int frame) {
    if (partition < 0 || partition >= outboxes.size()) {
      return CompletableFuture.failedFuture(
          new IllegalArgumentException("no partition " + partition));
    }
    CompletableFuture<FlowFrame> answer = outboxes.get(partition).pull(frame);
    pulled.complete(true);
    return answer;
  }

  void flush() {
    outboxes.forEach(FlowOutbox::flush);
  }

  void fail() {
    outboxes.forEach(FlowOutbox::fail);
  }

  /// @param waiting blocks until a future is done, and throws when the flow is to stop
  Writer writer(Supplier<Backlog> backlogs, Consumer<CompletableFuture<?>> waiting) {
    return new Writer(outboxes.stream().map(_ -> backlogs.get()).toList(), waiting);
  }

  final class Writer implements AutoCloseable {
    private final List<Backlog> backlogs;
    private final Consumer<CompletableFuture<?>> waiting;

    private Writer(List<Backlog> backlogs, Consumer<CompletableFuture<?>> waiting) {
      this.backlogs = backlogs;
      this.waiting = waiting;
    }

    void add(int partition, Batch batch, byte[] encoded) {
      while (true) {
        refill();
        if (backlogs.get(partition).isEmpty() && outboxes.get(partition).hasCredit()) {
          outboxes.get(partition).put(encoded);
          return;
        }
        if (someoneStarves()) {
          backlogs.get(partition).add(batch);
          return;
        }
        waiting.accept(pulled);
      }
    }

    private boolean someoneStarves() {
      for (FlowOutbox outbox : outboxes) {
        if (outbox.hasStarvedPull()) {
          return true;
        }
      }
      return false;
    }

    /// Ends the output. Blocks until no rows are left on disk.
    void finish() {
      for (boolean done = false; !done; ) {
        refill();
        done = true;
        for (int i = 0; i < outboxes.size(); i++) {
          if (backlogs.get(i).isEmpty()) {
            outboxes.get(i).finish(List.of(), 0);
          } else {
            done = false;
          }
        }
        if (!done) {
          waiting.accept(pulled);
        }
      }
    }

    private void refill() {
      if (pulled.isDone()) {
        pulled = new CompletableFuture<>();
      }
      for (int i = 0; i < outboxes.size(); i++) {
        while (!backlogs.get(i).isEmpty() && outboxes.get(i).hasCredit()) {
          outboxes.get(i).put(BatchCodec.encode(backlogs.get(i).remove()));
        }
      }
    }

    long spilledBytes() {
      return backlogs.stream().mapToLong(Backlog::spilledBytes).sum();
    }

    @Override
    public void close() {
      backlogs.forEach(Backlog::close);
    }
  }
}
