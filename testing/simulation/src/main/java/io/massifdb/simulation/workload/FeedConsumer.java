package io.massifdb.simulation.workload;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.changefeed.decode.StreamServices;
import io.massifdb.changefeed.feed.ChangeFeed;
import io.massifdb.changefeed.feed.FeedEvent;
import io.massifdb.changefeed.feed.FeedScope;
import io.massifdb.cluster.holds.Hold;
import io.massifdb.cluster.holds.HoldBound;
import io.massifdb.cluster.holds.Holds;
import io.massifdb.expression.SqlException;
import io.massifdb.kvapi.Change;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.simulation.workload.ChangeHistory.Delivered;
import io.massifdb.simulation.workload.ChangeHistory.Row;
import io.massifdb.simulation.workload.ChangeHistory.RowChange;
import io.massifdb.sqlengine.state.history.History;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.txnlayer.SnapshotTooOldException;
import io.massifdb.txnlayer.TransactionException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// Reads the ordered feed of the first database's tables for a while, on a node's own threads, and
/// dies with the node. A hold is its only durable state: the next consumer begins where the hold
/// stands.
final class FeedConsumer implements FeedScope {
  private static final String HOLD = "simulation";
  private static final Duration WAIT = Duration.ofMillis(200);

  private final StreamServices node;
  private final History history;
  private final ChangeHistory checker;

  /// Everything up to it has been handed to the checker.
  private Timestamp position = Timestamp.ZERO;

  private Delivered open = new Delivered();
  private Map<KeySpan, TableDescriptor> tables = Map.of();

  /// Whether the open transaction only moves a table to another tenant group.
  private boolean regroups;

  private FeedConsumer(StreamServices node, ChangeHistory checker) {
    this.node = node;
    this.history = node.history();
    this.checker = checker;
  }

  /// Starts the stream now. No node may crash meanwhile.
  static void create(Actor actor) {
    AtomicBoolean begun = new AtomicBoolean();
    while (!begun.get()) {
      AtomicBoolean ended = new AtomicBoolean();
      actor.onAnyNode(node -> {
        begun.set(begin(node));
        ended.set(true);
      });
      while (!ended.get()) {
        actor.sleep(Duration.ofMillis(10));
      }
    }
  }

  /// Starts a consumer on some node, unless that node is down.
  static void start(Actor actor, ChangeHistory checker) {
    SeededRandom random = new SeededRandom(actor.random().nextLong());
    Duration time = Duration.ofMillis(200L + random.nextInt(3_000));
    actor.onAnyNode(node -> new FeedConsumer(node, checker).consume(time, random));
  }

  /// False if that did not work.
  private static boolean begin(StreamServices node) {
    try {
      HoldBound bound = HoldBound.ofAge(Duration.ofHours(1));
      node.history()
          .holds()
          .create(
              new Hold(HOLD, HOLD, List.of(Holds.EVERYTHING), node.transactions().now(), bound));
      return true;
    } catch (SqlException | TransactionException _) {
      return false;
    }
  }

  private void consume(Duration time, SeededRandom random) {
    long until = node.feeds().clock().monotonicNanos() + time.toNanos();
    try {
      position = history.holds().check(HOLD, HOLD).at();
      tables = tablesAt(position);
      try (ChangeFeed feed = node.feeds().open(this, position)) {
        while (node.feeds().clock().monotonicNanos() < until) {
          FeedEvent event = feed.next(WAIT);
          if (event != null) {
            take(event);
          }
          if (random.chance(0.03)) {
            var _ = history.holds().advance(HOLD, HOLD, position);
          } else if (random.chance(0.03)) {
            feed.hurryTo(node.transactions().now());
          }
        }
      }
    } catch (SnapshotTooOldException e) {
      requireOvertaken(e);
    } catch (SqlException | TransactionException _) {
      // The next consumer goes on.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /// History may be gone only because another consumer has moved the hold.
  private void requireOvertaken(SnapshotTooOldException e) {
    Timestamp held;
    try {
      held = history.holds().check(HOLD, HOLD).at();
    } catch (SqlException _) {
      return;
    }
    if (!held.isAfter(position)) {
      throw new InvariantViolation(
          "history under a hold is gone: held at " + held + ", " + e.text());
    }
  }

  private void take(FeedEvent event) {
    switch (event) {
      case FeedEvent.Begin(Timestamp commit, boolean triggered) -> {
        open = new Delivered();
        regroups = false;
        if (triggered) {
          Map<KeySpan, TableDescriptor> before = tables;
          tables = tablesAt(commit);
          tables.forEach((span, table) -> {
            if (before.values().stream()
                .noneMatch(it -> it.storageId().equals(table.storageId()))) {
              regroups = true;
            } else if (!before.containsKey(span)) {
              open.truncated().add(table.name());
            }
          });
        }
      }
      case FeedEvent.Row(Change change) -> {
        if (!regroups) {
          add(change);
        }
      }
      case FeedEvent.Commit(Timestamp commit) -> {
        if (open.isEmpty()) {
          checker.resolve(position.value(), commit.value());
        } else {
          checker.deliver(position.value(), commit.value(), open);
        }
        position = commit;
      }
      case FeedEvent.Resolved(Timestamp upTo) -> {
        checker.resolve(position.value(), upTo.value());
        position = upTo;
      }
    }
  }

  private void add(Change change) {
    TableDescriptor table =
        tables.entrySet().stream()
            .filter(entry -> entry.getKey().contains(change.key()))
            .findFirst()
            .orElseThrow(
                () -> new InvariantViolation("a change outside of the scope: " + change.key()))
            .getValue();
    @Nullable Object[] before = row(table, change.key(), change.before());
    @Nullable Object[] after = row(table, change.key(), change.value());
    long id = (Long) Objects.requireNonNull(change.value() == null ? before[0] : after[0]);
    open.add(new Row(table.name(), id), new RowChange((Long) before[1], (Long) after[1]));
  }

  private static @Nullable Object[] row(TableDescriptor table, Key key, byte @Nullable [] value) {
    @Nullable Object[] row = new Object[table.columns().size()];
    if (value != null) {
      primary(table).decode(key.bytes(), value, row);
    }
    return row;
  }

  private static IndexLayout primary(TableDescriptor table) {
    return TableLayout.of(table, "public").primary();
  }

  private Map<KeySpan, TableDescriptor> tablesAt(Timestamp at) {
    Map<KeySpan, TableDescriptor> found = new LinkedHashMap<>();
    CatalogSnapshot catalog = history.catalogAt(at);
    for (TableDescriptor table : catalog.tables(catalog.database("massif").orElseThrow().id())) {
      if (!table.isPartitioned()) {
        found.put(primary(table).span(), table);
      }
    }
    return found;
  }

  @Override
  public KeySpan trigger() {
    return History.CATALOG_VERSION;
  }

  @Override
  public List<KeySpan> spansAfter(Timestamp at) {
    return List.copyOf(tablesAt(at).keySet());
  }

  /// Only TRUNCATE and a change of its tenant group give a table of this workload another span.
  @Override
  public List<KeySpan> filledAt(Timestamp commit) {
    return spansAfter(commit);
  }
}
