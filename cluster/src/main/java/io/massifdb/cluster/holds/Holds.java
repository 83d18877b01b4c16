package io.massifdb.cluster.holds;

import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.SpanUnion;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.port.HistoryKeepers;
import io.massifdb.kvapi.port.KeptHistory;
import io.massifdb.kvapi.port.KvSender;
import io.massifdb.kvapi.port.Retention;
import io.massifdb.txnlayer.TransactionException;
import io.massifdb.txnlayer.changes.ChangeReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The cluster's holds on history, one entry each in the system range. They are not transactional.
///
/// ```
/// create   write the entry; then every range of its spans confirms that it has the history, and
///          turns away collectors who read the holds earlier
/// advance  compare-and-set of the entry; less is kept, so no range need hear of it
/// lose     a collector marks the entry before it ignores it, so an advance that succeeds is good
/// ```
///
/// Blocks. Thread-safe.
public final class Holds implements HistoryKeepers {
  /// All tables, also those that do not exist yet.
  public static final KeySpan EVERYTHING = new KeySpan(Keys.TABLES_START, Key.MAX);

  private static final Logger LOG = LoggerFactory.getLogger(Holds.class);
  private static final Duration RANGE_BUDGET = Duration.ofSeconds(30);

  /// How long an unreleased lost hold stays visible to operators.
  private static final Duration LOST_KEPT = Duration.ofDays(7);

  private final KvSender sender;
  private final MetaEntries entries;
  private final ChangeReader ranges;
  private volatile Supplier<@Nullable Retention> retention = () -> Retention.UNIFORM;

  public Holds(KvSender sender, ChangeReader ranges) {
    this.sender = sender;
    this.entries = new MetaEntries(sender);
    this.ranges = ranges;
  }

  /// Sets the source of per-table retention. It is consulted before any history is collected; while
  /// it returns null or throws, nothing is collected.
  public void retainBy(Supplier<@Nullable Retention> source) {
    retention = source;
  }

  /// Returns when the hold is granted. It replaces a hold of the same name and owner.
  ///
  /// @throws SqlException 72000 if the history is gone, 42710 if another owner has the name
  public void create(Hold hold) {
    Key key = HoldCodec.key(hold.name());
    byte[] encoded = HoldCodec.encode(hold);
    byte[] replaced;
    do {
      replaced = entries.get(key);
      if (replaced != null && !HoldCodec.decode(replaced).owner().equals(hold.owner())) {
        throw new SqlException(
            SqlState.DUPLICATE_OBJECT, "hold \"" + hold.name() + "\" already exists");
      }
    } while (!entries.compareAndSet(key, replaced, encoded));
    List<KeySpan> spans = new ArrayList<>(hold.spans());
    spans.add(KeptHistory.CATALOG);
    try {
      ranges.announceHold(new KeySpans(SpanUnion.of(spans)), hold.at(), RANGE_BUDGET);
    } catch (TransactionException refused) {
      // The replaced hold is still valid if the new one has protected its history meanwhile.
      var _ =
          (replaced != null && hold.covers(HoldCodec.decode(replaced)))
              ? entries.compareAndSet(key, encoded, replaced)
              : entries.compareAndRemove(key, encoded);
      throw new SqlException(new SqlState(refused.sqlState()), refused.text());
    }
  }

  /// Moves the hold forward; a timestamp behind it changes nothing.
  ///
  /// @throws HoldLostException if it is lost or missing
  public Hold advance(String name, String owner, Timestamp to) {
    return move(name, owner, to, null);
  }

  /// Advances the hold and replaces its bound.
  public Hold advance(String name, String owner, Timestamp to, HoldBound bound) {
    return move(name, owner, to, bound);
  }

  private Hold move(String name, String owner, Timestamp to, @Nullable HoldBound bound) {
    Key key = HoldCodec.key(name);
    while (true) {
      byte[] stored = entries.get(key);
      Hold hold = requireValid(stored, name, owner);
      Hold moved =
          new Hold(
              name,
              owner,
              hold.spans(),
              Timestamp.max(hold.at(), to),
              bound == null ? hold.bound() : bound);
      if (moved.equals(hold) || entries.compareAndSet(key, stored, HoldCodec.encode(moved))) {
        return moved;
      }
    }
  }

  /// Returns the hold, which was valid when this call began.
  ///
  /// @throws HoldLostException if it is lost or missing
  public Hold check(String name, String owner) {
    return requireValid(entries.get(HoldCodec.key(name)), name, owner);
  }

  private static Hold requireValid(byte @Nullable [] stored, String name, String owner) {
    Hold hold = stored == null ? null : HoldCodec.decode(stored);
    if (hold == null || !hold.owner().equals(owner)) {
      throw new HoldLostException("hold \"" + name + "\" does not exist");
    }
    if (hold.lost()) {
      throw new HoldLostException("hold \"" + name + "\" has passed its bound and is lost");
    }
    return hold;
  }

  /// Does nothing if the owner has no such hold.
  public void release(String name, String owner) {
    Key key = HoldCodec.key(name);
    byte[] stored;
    do {
      stored = entries.get(key);
    } while (stored != null
        && HoldCodec.decode(stored).owner().equals(owner)
        && !entries.compareAndRemove(key, stored));
  }

  /// Marks the hold as lost before its bound. False if its owner has changed it since it was read.
  public boolean revoke(Hold hold) {
    Key key = HoldCodec.key(hold.name());
    byte[] stored = entries.get(key);
    return stored != null
        && HoldCodec.decode(stored).equals(hold)
        && entries.compareAndSet(key, stored, HoldCodec.encode(hold.asLost()));
  }

  public Optional<Hold> find(String name) {
    return Optional.ofNullable(entries.get(HoldCodec.key(name))).map(HoldCodec::decode);
  }

  /// Returns all holds, including lost ones, sorted by name.
  public List<Hold> all() {
    return entries.scan(HoldCodec.PREFIX).stream()
        .map(entry -> HoldCodec.decode(Objects.requireNonNull(entry.value())))
        .toList();
  }

  @Override
  public @Nullable KeptHistory kept(Timestamp now, Duration budget) {
    Request scan = new Request.MetaScan(KeySpan.prefix(HoldCodec.PREFIX), false, 0);
    if (!(sender.send(scan, budget) instanceof Answer.Pairs(List<KeyValue> pairs, var _))) {
      return null;
    }
    List<KeptHistory.Held> held = new ArrayList<>();
    for (KeyValue pair : pairs) {
      Hold hold = HoldCodec.decode(Objects.requireNonNull(pair.value()));
      if (!isLost(hold, pair, now, budget)) {
        held.add(new KeptHistory.Held(hold.spans(), hold.at()));
      }
    }
    try {
      Retention tables = retention.get();
      return tables == null ? null : new KeptHistory(now, tables, held);
    } catch (SqlException | TransactionException e) {
      LOG.debug("the retention of tables is not known", e);
      return null;
    }
  }

  /// Marks a hold that has passed its bound, and removes one that was lost long ago.
  private boolean isLost(Hold hold, KeyValue entry, Timestamp now, Duration budget) {
    long overdueMillis = now.millis() - hold.endMillis();
    if (hold.lost()) {
      if (overdueMillis > LOST_KEPT.toMillis()) {
        var _ = sender.send(new Request.MetaPut(entry.key(), null, entry.value()), budget);
      }
      return true;
    }
    if (overdueMillis <= 0) {
      return false;
    }
    Request mark = new Request.MetaPut(entry.key(), HoldCodec.encode(hold.asLost()), entry.value());
    if (!(sender.send(mark, budget) instanceof Answer.Done)) {
      return false;
    }
    LOG.warn("a hold on history has passed its bound and is lost: at={}", hold.at());
    return true;
  }
}
