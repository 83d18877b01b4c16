package io.massifdb.changefeed.subscription.apply;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.changefeed.subscription.store.SubscribedTable;
import io.massifdb.ddl.Names;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlengine.statement.subscription.ReplicaWrites;
import io.massifdb.sqllocks.lock.LockMode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes the publisher's changes in the open transaction of a worker's session.
///
/// The result is that of writing them one by one in the stream's order. The changes of each table
/// are written in batches, as far as nothing can observe that. A batch that fails is undone and
/// written change by change, which finds the row at fault. Confined to the session's thread.
public final class Applier {
  private static final Logger LOG = LoggerFactory.getLogger(Applier.class);

  private final ReplicaWrites writes;
  private final long databaseId;
  private final Map<String, String> publisherSettings;
  private final Listener listener;
  private final Map<Long, SubscribedTable> byId = new HashMap<>();
  private final Set<List<String>> names = new HashSet<>();
  private final Map<Integer, Prepared> prepared = new HashMap<>();
  private final Set<Long> reported = new HashSet<>();

  /// Hears of the work while it goes on.
  public interface Listener {
    /// Is called before each statement.
    void tend();

    void deleteFoundNoRow();

    /// An UPDATE was left out, since a trigger may have kept its row out of the table.
    void updateFoundNoRow();
  }

  private record Prepared(Message.Relation relation, CatalogSnapshot catalog, Target target) {}

  /// @param publisherSettings those under which the publisher writes values as text
  public Applier(
      ReplicaWrites writes,
      long databaseId,
      List<SubscribedTable> tables,
      Map<String, String> publisherSettings,
      Listener listener) {
    this.publisherSettings = publisherSettings;
    this.writes = writes;
    this.databaseId = databaseId;
    this.listener = listener;
    for (SubscribedTable table : tables) {
      byId.put(table.id(), table);
      names.add(List.of(table.schema(), table.name()));
    }
  }

  /// Applies the changes. Each table must have one description throughout.
  ///
  /// @throws ApplyException for a conflict
  public void apply(List<Change> changes) {
    Map<Integer, Message.Relation> relations = new LinkedHashMap<>();
    changes.forEach(it -> relations.put(it.relation().id(), it.relation()));
    statement(
        "APPLY CHANGES",
        () -> {
          lockForWrites(relations.values());
          Map<Target, NetBatch> batches = new LinkedHashMap<>();
          for (Change change : changes) {
            Target target = blaming(change, () -> target(change));
            if (target != null) {
              add(target, change, batches);
            }
          }
          batches.forEach(this::write);
        });
  }

  /// The session would report an [ApplyException] as an internal error, so it passes it by.
  private void statement(String shown, Runnable work) {
    List<ApplyException> conflict = new ArrayList<>();
    try {
      writes.statement(
          shown,
          () -> {
            try {
              work.run();
            } catch (ApplyException e) {
              conflict.add(e);
              throw e.error();
            }
          });
    } catch (SqlException e) {
      throw conflict.isEmpty() ? e : conflict.getFirst();
    }
  }

  private void lockForWrites(Collection<Message.Relation> relations) {
    writes.lock(
        catalog ->
            relations.stream()
                .flatMap(it -> catalog.table(databaseId, it.schema(), it.name()).stream())
                .filter(it -> byId.containsKey(it.id()))
                .toList(),
        LockMode.ROW_EXCLUSIVE);
  }

  /// No two open batches are ordered with each other, so each may be written at any time.
  private void add(Target target, Change change, Map<Target, NetBatch> batches) {
    boolean fits = NetBatch.admits(target, change);
    NetBatch open = batches.get(target);
    if (open != null && fits && blaming(change, () -> open.add(change))) {
      return;
    }
    for (Target earlier : batches.keySet().stream().filter(target::isOrderedWith).toList()) {
      write(earlier, requireNonNull(batches.remove(earlier)));
    }
    if (fits) {
      NetBatch next = new NetBatch(target);
      var _ = blaming(change, () -> next.add(change));
      batches.put(target, next);
    } else {
      write(target, change);
    }
  }

  private void write(Target target, NetBatch batch) {
    listener.tend();
    boolean written =
        writes.tentatively(() -> {
          try {
            return writes.asOwnerOf(target.table(), batch::write);
          } catch (SqlException e) {
            if (!ApplyException.isAboutChange(e)) {
              throw e;
            }
            return false;
          }
        });
    if (!written) {
      batch.received().forEach(change -> write(target, change));
    }
  }

  /// An UPDATE of a missing row is a conflict, since its values would be lost, unless the table's
  /// triggers choose its rows. A DELETE of one has nothing left to do.
  private void write(Target target, Change change) {
    listener.tend();
    boolean found =
        blaming(
            change,
            () -> {
              try {
                return writes.asOwnerOf(target.table(), () -> target.apply(change));
              } catch (SqlException e) {
                List<Message.Value> row =
                    requireNonNull(change.before() == null ? change.after() : change.before());
                throw e.detail() == null && target.hasIdentity()
                    ? e.withDetail(target.describeKey(row))
                    : e;
              }
            });
    if (found) {
      return;
    }
    String table = change.relation().qualified();
    if (change.after() != null && !target.filtersRows()) {
      throw conflict(
          change,
          new SqlException(
              new SqlState("P0002"),
              "the row to update is missing from relation \"" + table + "\"",
              target.describeKey(requireNonNull(change.before())),
              null));
    }
    if (change.after() == null) {
      listener.deleteFoundNoRow();
    } else {
      listener.updateFoundNoRow();
    }
    if (reported.add(target.table().id())) {
      LOG.warn(
          "a subscription found no row for a change: table={}, change={}", table, change.verb());
    }
  }

  private static <T extends @Nullable Object> T blaming(Change change, Supplier<T> work) {
    try {
      return work.get();
    } catch (SqlException e) {
      throw ApplyException.isAboutChange(e) ? conflict(change, e) : e;
    }
  }

  private static ApplyException conflict(Change change, SqlException error) {
    return new ApplyException(
        error, change.lsn(), change.verb() + " on \"" + change.relation().qualified() + "\"");
  }

  @SuppressWarnings("ReferenceEquality") // both are immutable, and comparing them is costly
  private @Nullable Target target(Change change) {
    Message.Relation relation = change.relation();
    Prepared known = prepared.get(relation.id());
    if (known != null && known.relation() == relation && known.catalog() == writes.catalog()) {
      return known.target(); // positions only rise, so the table's copy lies behind
    }
    TableDescriptor table = subscribed(relation, change.lsn());
    if (table == null) {
      return null;
    }
    Target target =
        writes.asOwnerOf(table, () -> new Target(writes, relation, table, publisherSettings));
    prepared.put(relation.id(), new Prepared(relation, writes.catalog(), target));
    return target;
  }

  /// Returns the local table, or null if the change is not for it: the table's copy has the change
  /// already, or the table awaits REFRESH PUBLICATION, which will copy it.
  private @Nullable TableDescriptor subscribed(Message.Relation relation, long lsn) {
    TableDescriptor table =
        Targets.table(writes.catalog(), databaseId, relation.schema(), relation.name())
            .orElseThrow(() -> Targets.missing(relation.schema(), relation.name()));
    SubscribedTable state = byId.get(table.id());
    if (state != null && state.state() != SubscribedTable.State.FOLLOWING) {
      // The table was dropped before its copy, and has come back. The next attempt copies it.
      throw new SqlException(
          SqlState.OBJECT_IN_USE,
          "relation \"" + relation.qualified() + "\" awaits its first copy");
    }
    if (state != null) {
      return lsn >= state.lsn() ? table : null;
    }
    if (names.contains(List.of(relation.schema(), relation.name()))) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "logical replication target relation \"" + relation.qualified() + "\" was replaced",
          null,
          "Run ALTER SUBSCRIPTION ... REFRESH PUBLICATION.");
    }
    if (reported.add(table.id())) {
      LOG.warn("a published table awaits REFRESH PUBLICATION: table={}", relation.qualified());
    }
    return null;
  }

  /// Empties the tables.
  ///
  /// @param run runs a statement of the session
  public void truncate(
      List<Message.Relation> relations, boolean restartIdentity, long lsn, Consumer<String> run) {
    try {
      List<TableDescriptor> tables = new ArrayList<>();
      writes.statement(
          "APPLY TRUNCATE",
          () -> {
            lockForWrites(Each.filter(relations, it -> subscribed(it, lsn) != null));
            writes.lock(
                catalog ->
                    toTruncate(relations, lsn).stream()
                        .flatMap(it -> PartitionTree.subtree(catalog, it).stream())
                        .distinct()
                        .toList(),
                LockMode.ACCESS_EXCLUSIVE);
            tables.addAll(toTruncate(relations, lsn));
          });
      if (!tables.isEmpty()) {
        truncate(tables, restartIdentity, run);
      }
    } catch (SqlException e) {
      String list = String.join(", ", Each.map(relations, it -> "\"" + it.qualified() + "\""));
      throw ApplyException.isAboutChange(e) ? new ApplyException(e, lsn, "TRUNCATE of " + list) : e;
    }
  }

  private List<TableDescriptor> toTruncate(List<Message.Relation> relations, long lsn) {
    List<TableDescriptor> named = new ArrayList<>();
    relations.forEach(it -> Optional.ofNullable(subscribed(it, lsn)).ifPresent(named::add));
    return TruncatedTables.complete(named, writes.catalog());
  }

  /// Tables that refer to each other must be emptied by one statement, so one role runs all their
  /// triggers.
  private void truncate(
      List<TableDescriptor> tables, boolean restartIdentity, Consumer<String> run) {
    CatalogSnapshot catalog = writes.catalog();
    String sql =
        "TRUNCATE "
            + String.join(", ", Each.map(tables, it -> Names.ownRows(it, catalog)))
            + (restartIdentity ? " RESTART IDENTITY" : "");
    List<TableDescriptor> withCode =
        tables.stream()
            .flatMap(it -> PartitionTree.subtree(catalog, it).stream())
            .filter(it ->
                Each.any(
                    it.triggers().list(),
                    t -> t.events().contains(Trigger.Event.TRUNCATE) && t.mode().firesIn(true)))
            .toList();
    if (withCode.isEmpty()) {
      run.accept(sql);
      return;
    }
    TableDescriptor first = withCode.getFirst();
    if (Each.any(withCode, it -> !it.owner().isSame(first.owner(), catalog))) {
      throw new SqlException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "cannot fire the TRUNCATE triggers of tables with different owners in one statement");
    }
    var _ =
        writes.asOwnerOf(
            first,
            () -> {
              run.accept(sql);
              return true;
            });
  }
}
