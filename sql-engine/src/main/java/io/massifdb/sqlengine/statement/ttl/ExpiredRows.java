package io.massifdb.sqlengine.statement.ttl;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.DefaultSetting;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.ddl.store.CatalogReader;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.text.Quoting;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;
import io.massifdb.sqlengine.statement.lifecycle.StatementLifecycle;
import io.massifdb.sqlengine.statement.subscription.SubscriptionStatements;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqllocks.lock.LockMode;
import io.massifdb.sqllocks.lock.LockName;
import io.massifdb.sqllocks.lock.LockRequest;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.Transaction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The transactions of a TTL's job, in a session of the table's owner. Each call is one
/// transaction, and holds nothing afterwards. Confined to the session's thread.
public final class ExpiredRows {
  /// The `application_name` of such a session.
  public static final String APPLICATION = "row-level TTL";

  private static final List<DefaultSetting> IN_UTC =
      List.of(new DefaultSetting(0, "TimeZone", "UTC"));

  private final SessionContext session;
  private final SessionTransaction transaction;
  private final PlanExecutor executor;
  private final StatementLifecycle lifecycle;
  private final StatementPlanner planner;
  private final SubscriptionStatements subscriptions;
  private final String usualPath;
  private @Nullable Plans plans;

  /// Whether the running transaction has begun to work on rows, so that they may cause its error.
  private boolean reachedRows;

  /// The rows of one leaf that expire by a table's TTL.
  ///
  /// @param shown the statement for `pg_stat_activity`
  /// @param cutoffMicros a row has expired if its time is not after this one
  public record Target(long tableId, long leafId, String shown, long cutoffMicros) {}

  /// What has become of some rows. Those that it does not count are gone or no longer expired.
  public sealed interface Outcome {
    /// @param kept the expired rows that a policy hides or that a trigger keeps
    /// @param locked the expired rows that other transactions hold
    /// @param parents the rows of the same table that the deleted ones referred to, each with the
    ///   id of its leaf, if asked for
    record Done(long deleted, List<Key> kept, List<Key> locked, Map<Key, Long> parents)
        implements Outcome {}

    /// One of the rows has caused the error, and none is deleted.
    record Failed(SqlException error) implements Outcome {}

    /// The table is locked or has changed, so that the caller must look at it again.
    record Postponed() implements Outcome {}

    /// A subscription fills the table, and its publisher decides what is deleted.
    record Subscribed() implements Outcome {}
  }

  public ExpiredRows(
      SessionContext session,
      SessionTransaction transaction,
      PlanExecutor executor,
      StatementLifecycle lifecycle,
      StatementPlanner planner,
      SubscriptionStatements subscriptions) {
    this.session = session;
    this.transaction = transaction;
    this.executor = executor;
    this.lifecycle = lifecycle;
    this.planner = planner;
    this.subscriptions = subscriptions;
    this.usualPath = session.settings().get("search_path");
    session.user().markUnasked();
  }

  /// Reads the next entries. Empty if the table is locked or has changed.
  public Optional<ExpiredPage> read(
      Target target, @Nullable Key after, boolean backward, int limit) {
    try {
      return transact("SELECT FROM " + target.shown(), () -> page(target, after, backward, limit));
    } catch (SqlException e) {
      if (e.state().equals(SqlState.LOCK_NOT_AVAILABLE)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private Optional<ExpiredPage> page(
      Target target, @Nullable Key after, boolean backward, int limit) {
    Plans current = locked(target, LockMode.ACCESS_SHARE);
    if (current == null) {
      return Optional.empty();
    }
    Transaction open = beginStatement();
    return Optional.of(
        inUtc(it -> current.scan.read(open, after, backward, limit, target.cutoffMicros(), it)));
  }

  /// Deletes those of the rows that are still expired once it has locked them.
  ///
  /// @throws SqlException if the cause of an error is not among the rows, as with a missing
  ///   privilege
  public Outcome delete(Target target, List<Key> keys, boolean findsParents) {
    try {
      return transact(
          "DELETE FROM " + target.shown(), () -> deleteExpired(target, keys, findsParents));
    } catch (SqlException e) {
      if (reachedRows) {
        return new Outcome.Failed(e);
      }
      if (e.state().equals(SqlState.LOCK_NOT_AVAILABLE)) {
        return new Outcome.Postponed();
      }
      throw e;
    }
  }

  private Outcome deleteExpired(Target target, List<Key> keys, boolean findsParents) {
    Plans current = locked(target, LockMode.ROW_EXCLUSIVE);
    if (current == null || !current.scan.stores(keys.getFirst())) {
      return new Outcome.Postponed();
    }
    KeyedDelete delete = current.delete();
    executor.requireRights(delete.plan());
    if (!transaction.locks().admit(delete.plan())) {
      return new Outcome.Postponed();
    }
    Transaction open = beginStatement();
    if (!isStillDeclared(current.table, open)) {
      return new Outcome.Postponed();
    }
    if (subscriptions.fillsAny(open, current.lineage)) {
      return new Outcome.Subscribed();
    }
    reachedRows = true;
    List<byte @Nullable []> rows =
        open.reads()
            .read(keys, ReadSpec.locking(LockStrength.EXCLUSIVE, WaitPolicy.SKIP_LOCKED))
            .values();
    Map<Key, @Nullable Object[]> expired = expired(current.scan, keys, rows, target);
    List<Key> absent =
        IntStream.range(0, keys.size())
            .filter(i -> rows.get(i) == null)
            .mapToObj(keys::get)
            .toList();
    List<KeyValue> children =
        IntStream.range(0, findsParents ? keys.size() : 0)
            .filter(i -> expired.containsKey(keys.get(i)))
            .mapToObj(i -> new KeyValue(keys.get(i), requireNonNull(rows.get(i))))
            .toList();
    Map<Key, Long> parents = children.isEmpty() ? Map.of() : current.parents().of(children, open);
    long deleted = expired.isEmpty() ? 0 : delete.run(List.copyOf(expired.values()));
    return new Outcome.Done(
        deleted,
        deleted == expired.size()
            ? List.of()
            : stillExpired(current.scan, expired.keySet(), target),
        stillExpired(current.scan, absent, target),
        deleted == 0 ? Map.of() : parents);
  }

  /// A change of the TTL blocks no writer. But a transaction that has read the descriptor cannot
  /// commit after one. Reading the subscriptions has the same effect.
  private static boolean isStillDeclared(TableDescriptor table, Transaction open) {
    return CatalogReader.table(open, table.id())
        .filter(it -> Objects.equals(it.ttl(), table.ttl()))
        .isPresent();
  }

  private List<Key> stillExpired(ExpiryScan scan, Collection<Key> wanted, Target target) {
    List<Key> keys = List.copyOf(wanted);
    return keys.isEmpty()
        ? keys
        : List.copyOf(
            expired(
                    scan,
                    keys,
                    beginStatement().reads().read(keys, ReadSpec.PLAIN).values(),
                    target)
                .keySet());
  }

  /// Returns the values of the primary key of each expired row.
  private Map<Key, @Nullable Object[]> expired(
      ExpiryScan scan, List<Key> keys, List<byte @Nullable []> rows, Target target) {
    return inUtc(evaluation -> {
      Map<Key, @Nullable Object[]> expired = new LinkedHashMap<>();
      for (int i = 0; i < keys.size(); i++) {
        @Nullable Object[] values =
            scan.keyIfExpired(keys.get(i), rows.get(i), target.cutoffMicros(), evaluation);
        if (values != null) {
          expired.put(keys.get(i), values);
        }
      }
      return expired;
    });
  }

  /// Names a row of the last call for an error message.
  public String describe(Key key) {
    ExpiryScan scan = requireNonNull(plans).scan;
    return (scan.hasReadableKeys() ? "row " + scan.describe(key) : "a row")
        + " of "
        + Quoting.identifier(scan.leaf().name());
  }

  private <T> T transact(String shown, Supplier<T> work) {
    List<T> result = new ArrayList<>();
    try {
      lifecycle.attempt(
          shown,
          /* alone= */ true,
          _ -> {
            reachedRows = false;
            transaction.status().ensure();
            result.add(work.get());
          });
      return result.getLast();
    } catch (RuntimeException e) {
      transaction.fail();
      throw e;
    }
  }

  private Transaction beginStatement() {
    Transaction open = transaction.kv().open();
    open.statements().begin();
    transaction.kv().applyLockTimeout();
    return open;
  }

  /// The time at which a row expires must not depend on anybody's settings. Triggers still get the
  /// owner's time zone.
  private <T> T inUtc(Function<EvaluationContext, T> work) {
    return session.settings().during(IN_UTC, () -> work.apply(executor.evaluation(List.of())));
  }

  /// Locks the table and the leaf. Returns null if they are no longer what the job has seen.
  private @Nullable Plans locked(Target target, LockMode mode) {
    List<LockRequest> locks =
        Stream.of(target.tableId(), target.leafId())
            .distinct()
            .map(it -> LockName.object(it).in(mode))
            .toList();
    while (!transaction.locks().admit(locks, true)) {
      session.interruption().check();
    }
    CatalogSnapshot catalog = transaction.schema().catalog();
    TableDescriptor leaf = catalog.table(target.leafId()).orElse(null);
    TableDescriptor table =
        leaf == null ? null : PartitionTree.ttlHolder(catalog, leaf).orElse(null);
    if (leaf == null
        || table == null
        || table.id() != target.tableId()
        || requireNonNull(table.ttl()).isPaused()
        || !table.owner().name(catalog).equals(session.user().current())) {
      return null;
    }
    Plans current = plans;
    if (current == null
        || current.version != catalog.version()
        || current.scan.leaf().id() != leaf.id()) {
      current = new Plans(table, leaf, catalog);
      plans = current;
    }
    session.settings().set("search_path", current.searchPath, /* local= */ false);
    return current;
  }

  /// What follows from one version of the catalog.
  private final class Plans {
    final long version;
    final TableDescriptor table;
    final List<Long> lineage;
    final String searchPath;
    final ExpiryScan scan;
    private final CatalogSnapshot catalog;
    private @Nullable ParentRows parents;
    private @Nullable KeyedDelete delete;

    Plans(TableDescriptor table, TableDescriptor leaf, CatalogSnapshot catalog) {
      Rights owner = session.user().rights();
      Definition expression = Definition.ttlOf(table);
      for (StoredText.Reference used : expression.references()) {
        RoutineDescriptor routine = catalog.routine(used.objectId()).orElse(null);
        if (routine != null && !routine.isOperator() && !owner.may("execute", routine)) {
          throw Rights.denied("function", routine.name());
        }
      }
      session.user().foreignCode().requireOwnRoutines(expression);
      String sql = PartitionTree.text(table, expression.text(), leaf);
      this.version = catalog.version();
      this.table = table;
      this.lineage = Each.map(PartitionTree.lineage(catalog, leaf), TableDescriptor::id);
      this.searchPath = SafeSearchPath.of(usualPath, table, owner);
      this.scan = new ExpiryScan(leaf, sql, planner.expiration(sql, leaf, catalog));
      this.catalog = catalog;
    }

    ParentRows parents() {
      if (parents == null) {
        parents = new ParentRows(table, scan.leaf(), catalog);
      }
      return parents;
    }

    /// Most jobs find nothing to delete, and then plan nothing.
    KeyedDelete delete() {
      if (delete == null) {
        delete = new KeyedDelete(executor, table, scan.leaf(), session.user().rights());
      }
      return delete;
    }
  }
}
