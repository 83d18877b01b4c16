package io.massifdb.changefeed.decode;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.publication.PublishedTable;
import io.massifdb.changefeed.feed.ChangeFeed;
import io.massifdb.changefeed.feed.FeedEvent;
import io.massifdb.changefeed.feed.FeedScope;
import io.massifdb.changefeed.pgoutput.Messages;
import io.massifdb.changefeed.pgoutput.OutputOptions;
import io.massifdb.execution.journal.JournalPointers;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.ChangeQuery;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.sqlengine.state.history.History;
import io.massifdb.txnlayer.TransactionUnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Returns the published transactions of one database in commit order, decoding each with the
/// catalog as of its commit. Every replay from any position gives the same messages at the same
/// positions, which clients rely on to resume within a transaction. Confined to one thread.
public final class Decoder implements AutoCloseable {
  private static final Duration PAGE_BUDGET = Duration.ofSeconds(2);

  private final StreamServices services;
  private final long databaseId;
  private final OutputOptions options;
  private final Listener listener;
  private final ChangeFeed feed;
  private final Map<Long, TableShape> described = new TreeMap<>();

  /// The published schema as of the commit of the transaction being read.
  private PublishedSchema published;

  private @Nullable Timestamp aheadAt;
  private PublishedSchema ahead;
  private @Nullable TransactionDecoder open;
  private Timestamp position;

  public interface Listener {
    /// Called often during long work. It throws to abort the work.
    void tend();

    void warn(String message);
  }

  /// Begins with the first transaction that commits after `start`.
  public Decoder(
      StreamServices services,
      long databaseId,
      OutputOptions options,
      Messages messages,
      Timestamp start,
      Listener listener) {
    this.services = services;
    this.databaseId = databaseId;
    this.options = options;
    this.listener = listener;
    this.position = start;
    this.ahead =
        PublishedSchema.empty(
            new PublishedSchema.Source(
                databaseId, options.publications(), services.planner(), messages));
    this.published = ahead;
    this.published = schemaAt(start);
    for (String name : options.publications()) {
      if (!exists(name, published.catalog()) && !exists(name, services.catalog().latest())) {
        throw PublishedTable.undefined(name);
      }
    }
    this.feed = services.feeds().open(new Scope(), start);
  }

  /// Returns the timestamp up to which every transaction was returned or had nothing to publish.
  public Timestamp position() {
    return position;
  }

  /// Reads up to this timestamp without the feed's usual delay.
  public void hurryTo(Timestamp timestamp) {
    feed.hurryTo(timestamp);
  }

  /// Returns the next transaction, which the caller closes. Returns null if the wait timed out or
  /// only [#position] moved.
  public @Nullable DecodedTransaction next(Duration wait) {
    while (true) {
      switch (nextEvent(wait)) {
        case null -> {
          return null;
        }
        case FeedEvent.Resolved resolved -> {
          position = Timestamp.max(position, resolved.upTo());
          return null;
        }
        case FeedEvent.Begin begin -> begin(begin);
        case FeedEvent.Row row -> requireNonNull(open).add(row.change());
        case FeedEvent.Commit _ -> {
          return commit(requireNonNull(open).finish());
        }
      }
      listener.tend();
    }
  }

  /// Sends a transaction's messages, with a description before each table that needs one.
  public void send(DecodedTransaction transaction, DecodedTransaction.Sink sink) {
    transaction.send(described, sink);
  }

  @Override
  public void close() {
    if (open != null) {
      open.close();
    }
    feed.close();
  }

  private @Nullable FeedEvent nextEvent(Duration wait) {
    try {
      return feed.next(wait);
    } catch (TransactionUnavailableException _) {
      return null; // the catalog's range is down; the feed asks the scope again
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new SqlException(SqlState.QUERY_CANCELED, "canceling statement due to user request");
    }
  }

  private void begin(FeedEvent.Begin begin) {
    PublishedSchema before = published;
    if (begin.triggered()) {
      published = schemaAt(begin.commit());
      for (String name : options.publications()) {
        if (exists(name, before.catalog()) && !exists(name, published.catalog())) {
          listener.warn(
              "publication \"" + name + "\" was dropped or renamed, and sends no more changes");
        }
      }
    }
    open = new TransactionDecoder(begin, before, published, services, listener);
  }

  private @Nullable DecodedTransaction commit(DecodedTransaction transaction) {
    open = null;
    position = transaction.commit();
    return transaction.size() == 0 ? null : transaction;
  }

  private boolean exists(String publication, CatalogSnapshot catalog) {
    return PublishedTable.find(publication, databaseId, catalog).isPresent();
  }

  /// Caches the last result, since the feed and this class ask for the same timestamp in turn.
  private PublishedSchema schemaAt(Timestamp at) {
    if (!at.equals(aheadAt)) {
      ahead = published.under(services.history().catalogAt(at));
      aheadAt = at;
    }
    return ahead;
  }

  private final class Scope implements FeedScope {
    @Override
    public KeySpan trigger() {
      return History.CATALOG_VERSION;
    }

    @Override
    public List<KeySpan> spansAfter(Timestamp at) {
      return schemaAt(at).spans();
    }

    @Override
    public Map<Timestamp, List<KeySpan>> passingSpans(Timestamp from, Timestamp to) {
      Map<Timestamp, List<KeySpan>> journals = new TreeMap<>();
      services
          .history()
          .changes()
          .forEach(
              ChangeQuery.all(JournalPointers.SPAN, from, to),
              PAGE_BUDGET,
              pointer -> {
                KeySpan journal = JournalPointers.follow(pointer, databaseId);
                if (journal != null) {
                  journals.computeIfAbsent(pointer.at(), _ -> new ArrayList<>()).add(journal);
                }
              });
      return journals;
    }

    /// Bulk-loaded rows carry no commit timestamp, so the feed reads their spans whole.
    @Override
    public List<KeySpan> filledAt(Timestamp commit) {
      // The feed asks ahead of what it has delivered, so the field `published` may be older.
      PublishedSchema earlier = schemaAt(new Timestamp(commit.value() - 1));
      return schemaAt(commit).tables().values().stream()
          .filter(shape ->
              switch (earlier.moveTo(shape)) {
                case CREATED, TRUNCATED -> true;
                case NONE, REWRITTEN -> false;
              })
          .map(TableShape::span)
          .toList();
    }
  }
}
