package io.massifdb.changefeed.decode;

import io.massifdb.changefeed.pgoutput.Messages;
import io.massifdb.changefeed.slot.Lsn;
import io.massifdb.kvapi.Timestamp;
import java.util.List;
import java.util.Map;

/// The messages of one transaction, and their positions.
public final class DecodedTransaction implements AutoCloseable {
  private final Timestamp commit;
  private final List<MessageList> lists;

  public interface Sink {
    /// @param describes whether it is a Type or Relation message, which has no position of its own
    void accept(long lsn, byte[] message, boolean describes);
  }

  DecodedTransaction(Timestamp commit, List<MessageList> lists) {
    this.commit = commit;
    this.lists = lists;
  }

  public Timestamp commit() {
    return commit;
  }

  /// Returns the number of messages between Begin and Commit that have positions.
  long size() {
    return lists.stream().mapToLong(MessageList::size).sum();
  }

  /// @param described the shape last described to the client, by table; updated by this method
  void send(Map<Long, TableShape> described, Sink sink) {
    long[] lsn = {Lsn.firstRow(commit, size())};
    sink.accept(lsn[0], Messages.begin(commit), false);
    for (MessageList list : lists) {
      list.forEach((shapes, message) -> {
        shapes.forEach(shape -> describe(shape, lsn[0], described, sink));
        sink.accept(lsn[0], message, false);
        lsn[0] += 2;
      });
    }
    sink.accept(Lsn.of(commit), Messages.commit(commit), false);
  }

  private static void describe(
      TableShape shape, long lsn, Map<Long, TableShape> described, Sink sink) {
    // Another partition may have described their common ancestor differently since.
    TableShape ancestor = described.get(shape.table().descriptor().id());
    TableShape own = described.put(shape.descriptor().id(), shape);
    described.put(shape.table().descriptor().id(), shape);
    if (!shape.equals(own) || ancestor == null || !shape.describesLike(ancestor)) {
      shape.description().forEach(message -> sink.accept(lsn, message, true));
    }
  }

  @Override
  public void close() {
    lists.forEach(MessageList::close);
  }
}
