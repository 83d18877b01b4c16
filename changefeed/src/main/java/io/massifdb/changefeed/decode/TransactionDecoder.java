package io.massifdb.changefeed.decode;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.Publication;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.changefeed.feed.FeedEvent;
import io.massifdb.changefeed.pgoutput.Messages;
import io.massifdb.execution.journal.JournalEntry;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.kvapi.Change;
import io.massifdb.kvapi.JournalKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.changes.ChangeReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Decodes one commit. A table's changes come from its journal if the transaction kept one, and
/// else from the versions of its rows. There is no journal for a statement that changes one row in
/// one request, for restored rows, for a table that another transaction published after this one
/// had written to it, and before format version 7.
final class TransactionDecoder implements AutoCloseable {
  private final PublishedSchema before;
  private final PublishedSchema after;
  private final ChangeReader reader;
  private final Decoder.Listener listener;
  private final Timestamp commit;
  private final MessageList truncations;
  private final MessageList ordered;
  private final NetChanges net;
  private final JournalReplay journal;
  private final Map<Long, PublishedSchema.Move> moves = new TreeMap<>();

  /// The tables without a journal that had unpublished deletes, and those that had inserts.
  private final Set<Long> withHiddenDeletes = new TreeSet<>();

  private final Set<Long> withInserts = new TreeSet<>();

  TransactionDecoder(
      FeedEvent.Begin begin,
      PublishedSchema before,
      PublishedSchema after,
      StreamServices services,
      Decoder.Listener listener) {
    this.before = before;
    this.after = after;
    this.reader = services.history().changes();
    this.listener = listener;
    this.commit = begin.commit();
    Messages messages = after.source().messages();
    this.truncations = new MessageList(messages, services.feeds().spill());
    this.ordered = new MessageList(messages, services.feeds().spill());
    this.net = new NetChanges(messages, services.feeds().spill());
    this.journal = new JournalReplay(new IntermediateShapes(before, after), ordered);
    if (begin.triggered()) {
      after.tables().forEach((id, shape) -> moves.put(id, before.moveTo(shape)));
    }
  }

  /// Adds a change. The journals must come before the rows.
  void add(Change change) {
    Key key = change.key();
    if (JournalKeys.contains(key)) {
      journal.add(key, requireNonNull(change.value()));
      return;
    }
    long tableId = KeyCodec.tableId(key.bytes());
    if (journal.covers(tableId) || moves.get(tableId) == PublishedSchema.Move.REWRITTEN) {
      return;
    }
    TableShape older = before.tables().get(tableId);
    // A table that this transaction dropped or unpublished still sends its earlier changes.
    TableShape shape = after.tables().getOrDefault(tableId, older);
    if (shape == null || journal.withholds(shape)) {
      return;
    }
    if (!shape.span().contains(key)) {
      // The row changed before a TRUNCATE. Send the change only if the TRUNCATE is not published.
      if (older == null || shape.publishes(Publication.Action.TRUNCATE)) {
        return;
      }
      shape = older;
    } else if (older == null || !older.span().equals(shape.span())) {
      older = shape;
    }
    KeyValue old = change.before() == null ? null : new KeyValue(key, change.before());
    KeyValue row = change.value() == null ? null : new KeyValue(key, change.value());
    addNet(older, older.decode(old), shape, shape.decode(row));
  }

  private void addNet(
      TableShape older,
      @Nullable Object @Nullable [] old,
      TableShape shape,
      @Nullable Object @Nullable [] row) {
    Publication.Action action = Publication.Action.UPDATE;
    if (old == null) {
      action = Publication.Action.INSERT;
      withInserts.add(shape.descriptor().id());
    } else if (row == null) {
      action = Publication.Action.DELETE;
      if (!older.publishes(action)) {
        withHiddenDeletes.add(shape.descriptor().id());
      }
    }
    net.add(action, older, old, shape, row);
  }

  /// The result owns the messages, so this decoder is not closed afterwards.
  DecodedTransaction finish() {
    journal.endStep();
    List<TableShape> truncated = new ArrayList<>();
    moves.forEach((id, move) -> {
      TableShape shape = requireNonNull(after.tables().get(id));
      if (!journal.covers(id)
          && (move == PublishedSchema.Move.REWRITTEN ? addRewrite(shape) : isEmptied(shape))
          && shape.publishes(Publication.Action.TRUNCATE)) {
        truncated.add(shape);
      }
    });
    truncations.truncate(truncated, JournalEntry.TruncateOptions.NONE);
    withHiddenDeletes.retainAll(withInserts);
    withHiddenDeletes.forEach(this::warnOfChangedKeys);
    // Rows may have moved between partitions of which only some have a journal.
    return new DecodedTransaction(
        commit, List.of(truncations, net.deletes, net.updates, ordered, net.inserts));
  }

  /// Returns whether the whole table was sent again.
  private boolean addRewrite(TableShape shape) {
    TableShape older = requireNonNull(before.tables().get(shape.descriptor().id()));
    return new Rewrite(reader, older, shape, commit, listener::tend)
        .report((old, row) -> addNet(older, old, shape, row));
  }

  /// Without a journal, a partitioned table counts if all its partitions were truncated or are new.
  private boolean isEmptied(TableShape shape) {
    if (shape.isSentAsAncestor()) {
      return false;
    }
    boolean any = false;
    for (TableDescriptor leaf : PartitionTree.leaves(after.catalog(), shape.descriptor())) {
      PublishedSchema.Move move = moves.get(leaf.id());
      boolean created = move == PublishedSchema.Move.CREATED;
      if (journal.covers(leaf.id()) || !(created || move == PublishedSchema.Move.TRUNCATED)) {
        return false;
      }
      any |= !created;
    }
    return any;
  }

  private void warnOfChangedKeys(long tableId) {
    TableShape shape =
        requireNonNull(after.tables().getOrDefault(tableId, before.tables().get(tableId)));
    listener.warn(
        ("a transaction did not record the order of its changes to table \"%s\": if it changed"
                + " a primary key, the row is sent as an insert and its old key is not deleted")
            .formatted(shape.descriptor().name()));
  }

  @Override
  public void close() {
    truncations.close();
    ordered.close();
    net.close();
  }
}
