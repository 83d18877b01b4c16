package io.massifdb.sqlengine.execution;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogExtensions;
import io.massifdb.catalog.name.KeyComparison;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.Names;
import io.massifdb.execution.ResultCursor;
import io.massifdb.execution.reference.KeyEvents;
import io.massifdb.execution.reference.ReferenceEvents;
import io.massifdb.execution.trigger.StatementTriggers;
import io.massifdb.expression.ShownValues;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlengine.transaction.CatalogView;
import io.massifdb.sqlengine.transaction.CheckedKeys;
import io.massifdb.sqlengine.transaction.DeferredReferences;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.TransactionLocks;
import io.massifdb.sqllocks.lock.LockMode;
import io.massifdb.sqllocks.lock.LockName;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.Transaction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Runs the checks and actions of foreign keys after a statement. Internal statements in the same
/// transaction find, update or delete the rows that refer to removed keys, and may cause further
/// actions. Their reads are validated at commit at every isolation level, so that no new reference
/// can appear unnoticed.
public final class ReferentialActions {

  private final InternalExecutor statements;
  private final KvTransaction kv;
  private final CatalogView catalogView;
  private final TransactionLocks transactionLocks;
  private final DeferredReferences deferredReferences;
  private final StatementTriggers triggers;

  /// The events of each statement whose actions are still to run, oldest first.
  private final Deque<ReferenceEvents> queue = new ArrayDeque<>();

  /// The keys to check when all actions have run.
  private final ReferenceEvents unchecked = new ReferenceEvents();

  /// Whether the events have several parts. Only then can one action remove a key to which another
  /// has just moved references.
  private boolean hasParts;

  /// The catalog under which the last action was planned.
  private CatalogSnapshot actedUnder;

  /// @param triggers collects the triggers that the actions fire
  public ReferentialActions(
      InternalExecutor statements,
      KvTransaction kv,
      CatalogView catalogView,
      TransactionLocks transactionLocks,
      DeferredReferences deferredReferences,
      StatementTriggers triggers) {
    this.triggers = triggers;
    this.actedUnder = catalogView.catalog();
    this.statements = statements;
    this.kv = kv;
    this.catalogView = catalogView;
    this.transactionLocks = transactionLocks;
    this.deferredReferences = deferredReferences;
  }

  private record Reference(ForeignKey key, TableDescriptor child, TableDescriptor parent) {
    List<String> childColumns() {
      return quoted(child, key.columnIds());
    }

    ForeignKey.Action actionOn(KeyEvents keys) {
      return switch (keys.kind()) {
        case MISSING, PARTLY_NULL, WRITTEN, CLAIMED -> ForeignKey.Action.NO_ACTION;
        case DELETED -> key.onDelete();
        case UPDATED -> key.onUpdate();
      };
    }
  }

  private static List<String> quoted(TableDescriptor table, List<Integer> columnIds) {
    return columnIds.stream().map(id -> Names.quoted(table.column(id).name())).toList();
  }

  /// Runs the actions and checks for the events of a finished statement, including cascaded ones,
  /// and consumes the events.
  public void run(ReferenceEvents events) {
    if (Work.waits().hasWaitedForRow()
        && (events.has(KeyEvents.Kind.DELETED) || events.has(KeyEvents.Kind.UPDATED))) {
      // The lock holder may have added a child row: better 23503 now than 40001 at commit.
      kv.open().reads().catchUp();
    }
    queue.addAll(events.takeParts());
    hasParts = !queue.isEmpty();
    queue.add(events); // events caused by the actions are queued after all parts
    try (unchecked) {
      while (!queue.isEmpty()) {
        try (ReferenceEvents next = queue.removeFirst()) {
          if (next.has(KeyEvents.Kind.DELETED) || next.has(KeyEvents.Kind.UPDATED)) {
            triggers.fireBeforeActions(it -> deferredReferences.isDeferred(it.oid(), it.timing()));
          }
          next.groups().forEach(keys -> act(keys, next));
        }
      }
      unchecked.groups().forEach(this::check);
    } finally {
      queue.forEach(ReferenceEvents::close);
    }
  }

  private void act(KeyEvents keys, ReferenceEvents holder) {
    if (keys.kind() == KeyEvents.Kind.CLAIMED) {
      IndexDescriptor key =
          new DeferrableKeys(statements, catalogView.catalog()).find(keys.keyOid());
      DeferredReferences deferred = deferredReferences;
      holder.remove(keys);
      (key != null && deferred.isDeferred(key.oid(), key.timing()) ? deferred.keys() : unchecked)
          .add(keys);
      return;
    }
    if (keys.kind() == KeyEvents.Kind.WRITTEN
        && queue.stream().noneMatch(later -> later.removesKeysOf(keys.keyOid()))) {
      return;
    }
    Reference reference = findForAction(keys);
    if (reference == null) {
      return;
    }
    switch (reference.actionOn(keys)) {
      case NO_ACTION -> {
        DeferredReferences deferred = deferredReferences;
        boolean isDeferred = deferred.isDeferred(keys.keyOid(), reference.key().timing());
        if (keys.kind() != KeyEvents.Kind.WRITTEN) {
          holder.remove(keys);
          (isDeferred ? deferred.keys() : unchecked).add(keys);
        } else if (!isDeferred) {
          // Check now, or the action of a later part would delete or change the new row unnoticed.
          guarded(keys, () -> withDetachingCopies(reference, it -> requirePresent(it, keys)));
        }
      }
      case RESTRICT ->
          guarded(keys, () -> withDetachingCopies(reference, it -> restrict(it, keys)));
      case CASCADE -> {
        cascade(reference, keys);
        for (Reference copy : detachingCopies(reference, actedUnder)) {
          // A change of keys must not be applied twice.
          if (keys.kind() == KeyEvents.Kind.DELETED
              || holder.groups().stream()
                  .noneMatch(it -> it.keyOid() == copy.key().oid() && it.kind() == keys.kind())) {
            cascade(copy, keys);
          }
        }
      }
      case SET_NULL -> withDetachingCopies(reference, it -> assign(it, "NULL", keys));
      case SET_DEFAULT -> {
        withDetachingCopies(reference, it -> assign(it, "DEFAULT", keys));
        // The default must be a key too, which the assignment has checked; a row that keeps the
        // removed key because it is the default is found here.
        holder.remove(keys);
        unchecked.add(keys);
      }
    }
  }

  /// Returns the keys' constraint as it is once the child has the lock that its action needs.
  private @Nullable Reference findForAction(KeyEvents keys) {
    Reference unlocked = find(keys.keyOid());
    if (unlocked == null || unlocked.actionOn(keys) == ForeignKey.Action.NO_ACTION) {
      return unlocked;
    }
    boolean writes = unlocked.actionOn(keys) != ForeignKey.Action.RESTRICT;
    lockChild(keys, writes ? LockMode.ROW_EXCLUSIVE : LockMode.ROW_SHARE);
    return find(keys.keyOid());
  }

  /// Locks the child by its id. The internal statements name it, and while they waited for the lock
  /// another table could take that name.
  private void lockChild(KeyEvents keys, LockMode mode) {
    catalogView
        .catalog()
        .tableOfForeignKey(keys.keyOid())
        .map(child -> List.of(LockName.object(child.id()).in(mode)))
        .ifPresent(transactionLocks::takeInStatement);
  }

  private void withDetachingCopies(Reference reference, Consumer<Reference> work) {
    work.accept(reference);
    detachingCopies(reference, catalogView.catalog()).forEach(work);
  }

  /// Returns the copies of the foreign key in partitions whose detach is pending. The events may
  /// come from a plan that did not know of these copies.
  private static List<Reference> detachingCopies(Reference reference, CatalogSnapshot catalog) {
    if (!reference.child().isPartitioned()) {
      return List.of();
    }
    return catalog.referencing(reference.parent().id()).stream()
        .filter(it -> it.partitioning().isDetachPending())
        .filter(it -> isBelow(it, reference.child(), catalog))
        .flatMap(table ->
            table.foreignKeys().stream()
                .filter(it -> PartitionTree.isCopy(table, it, reference.child(), reference.key()))
                .map(it -> new Reference(it, table, reference.parent())))
        .toList();
  }

  private static boolean isBelow(
      TableDescriptor table, TableDescriptor ancestor, CatalogSnapshot catalog) {
    TableDescriptor parent = PartitionTree.bounding(catalog, table);
    return parent != null && (parent.id() == ancestor.id() || isBelow(parent, ancestor, catalog));
  }

  private void restrict(Reference reference, KeyEvents keys) {
    List<Object> key = referenced(reference, keys, false, false);
    if (key != null && awaitsChildren()) {
      key = firstReferenced(reference, keys, false);
    }
    if (key != null) {
      throw restricted(reference, texts(reference, key));
    }
  }

  private void cascade(Reference reference, KeyEvents keys) {
    List<String> columns = reference.childColumns();
    if (keys.kind() == KeyEvents.Kind.DELETED) {
      KeyMatch match = KeyMatch.ofOldKeys(keys, parts(reference));
      change(
          reference,
          "DELETE FROM " + child(reference) + " AS child_row" + match.clauses(" USING "),
          match);
      return;
    }
    // Use one statement, since a key may change to a value that another row is giving up.
    List<String> set = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      set.add(columns.get(i) + " = " + KeyMatch.column(columns.size() + i));
    }
    update(reference, set, KeyMatch.joining(keys, parts(reference)));
  }

  private void assign(Reference reference, String value, KeyEvents keys) {
    ForeignKey key = reference.key();
    boolean some = keys.kind() == KeyEvents.Kind.DELETED && !key.setOnDelete().isEmpty();
    List<String> columns = quoted(reference.child(), some ? key.setOnDelete() : key.columnIds());
    update(
        reference,
        columns.stream().map(column -> column + " = " + value).toList(),
        KeyMatch.ofOldKeys(keys, parts(reference)));
  }

  private void update(Reference reference, List<String> set, KeyMatch match) {
    change(
        reference,
        "UPDATE %s AS child_row SET %s%s"
            .formatted(child(reference), String.join(", ", set), match.clauses(" FROM ")),
        match);
  }

  private void change(Reference reference, String sql, KeyMatch match) {
    guarded(
        match.keys(),
        () ->
            statements.act(
                reference.child(), sql, match, triggers, cursor -> drain(reference, cursor)));
  }

  /// Runs the statements that enforce the keys' constraint. At READ COMMITTED it also registers the
  /// keys for a repeated check at commit.
  private void guarded(KeyEvents keys, Runnable work) {
    Transaction open = kv.open();
    if (open.isolation() != IsolationLevel.READ_COMMITTED) {
      work.run();
      return;
    }
    CheckedKeys checked =
        deferredReferences.checked(
            () -> new CheckedKeys(new ReferenceEvents(), it -> verify(it, false)));
    open.checks().checkRepeatably(work, checked);
    checked.keys().addCopy(keys);
  }

  private void drain(Reference reference, ResultCursor cursor) {
    actedUnder = catalogView.catalog();
    if (hasParts && reference.key().onUpdate() == ForeignKey.Action.CASCADE) {
      // As in PostgreSQL, the new references are checked after the actions that are queued now.
      cursor.references().noteWritten();
      cursor.references().checkAtEnd(reference.parent().id());
    }
    cursor.drain();
    ReferenceEvents caused = cursor.references();
    // Deletions can share a statement. Key updates cannot, since one may start from the result of
    // another.
    if (queue.isEmpty()
        || caused.has(KeyEvents.Kind.UPDATED)
        || caused.has(KeyEvents.Kind.WRITTEN)
        || queue.getLast().has(KeyEvents.Kind.WRITTEN)) {
      queue.add(new ReferenceEvents());
    }
    queue.getLast().takeFrom(caused);
  }

  /// Fails if a row refers to one of the keys and no parent row has it, or if two rows have the
  /// same deferrable unique key.
  void check(KeyEvents keys) {
    if (keys.kind() == KeyEvents.Kind.CLAIMED) {
      new DeferrableKeys(statements, catalogView.catalog()).lock(keys);
    } else if (keys.kind().removes()) {
      lockChild(keys, LockMode.ROW_SHARE);
    } else if (keys.kind() == KeyEvents.Kind.MISSING) {
      lockPeriods(keys);
    }
    guarded(keys, () -> verify(keys, awaitsChildren()));
  }

  /// Locks FOR KEY SHARE the rows that overlap the new periods of a temporal foreign key, so that a
  /// transaction that removes one waits and is waited for. The commit still validates the check.
  private void lockPeriods(KeyEvents keys) {
    Reference reference = find(keys.keyOid());
    if (reference == null || !reference.key().period() || isRetyped(reference, keys)) {
      return;
    }
    KeyMatch match = KeyMatch.asRows(keys, reference.childColumns());
    String sql =
        "SELECT 1 FROM %s AS parent_row%s AND %s FOR KEY SHARE OF parent_row"
            .formatted(
                qualified(reference.parent()),
                match.clauses(", "),
                KeyComparison.match(
                    reference.key(), reference.child(), "child_row", catalogView.catalog()));
    lockRows(reference.parent(), sql, match);
    if (Work.waits().hasWaitedForRow()) {
      // The lock holder may have removed a period, or replaced it by others.
      kv.open().reads().catchUp();
      lockRows(reference.parent(), sql, match);
    }
  }

  private void lockRows(TableDescriptor table, String sql, KeyMatch match) {
    var _ =
        statements.guard(
            table,
            sql,
            match,
            cursor -> {
              cursor.drain();
              return true;
            });
  }

  /// Whether a check waits for a child row that another transaction is deleting. The row counts
  /// only if that transaction rolls back.
  private boolean awaitsChildren() {
    return kv.open().isolation() == IsolationLevel.READ_COMMITTED;
  }

  /// @param locks false when the commit repeats the check, at a timestamp that cannot move
  private void verify(KeyEvents keys, boolean locks) {
    if (keys.kind() == KeyEvents.Kind.CLAIMED) {
      new DeferrableKeys(statements, catalogView.catalog()).check(keys);
      return;
    }
    Reference reference = find(keys.keyOid());
    if (reference != null && !isRetyped(reference, keys)) {
      withDetachingCopies(reference, it -> verify(it, keys, locks));
    }
  }

  private void verify(Reference reference, KeyEvents keys, boolean locks) {
    if (keys.kind() == KeyEvents.Kind.PARTLY_NULL) {
      requireNotPartlyNull(reference, keys);
    } else if (!keys.kind().removes()) {
      // The child is searched only for a gap, since that search conflicts with its other writers.
      if (!reference.key().period() || hasGap(reference, keys)) {
        requirePresent(reference, keys);
      }
    } else if (reference.key().period()) {
      requireStillCovered(reference, keys, locks);
    } else if (referenced(reference, keys, false, false) != null) {
      List<Object> key =
          locks ? firstReferenced(reference, keys, true) : referenced(reference, keys, true, false);
      if (key != null) {
        throw stillReferenced(reference, texts(reference, key));
      }
    }
  }

  /// Whether the referenced rows leave a part of one of the new periods uncovered.
  private boolean hasGap(Reference reference, KeyEvents keys) {
    KeyMatch match = KeyMatch.asRows(keys, reference.childColumns());
    String sql =
        "SELECT 1%s AND %s LIMIT 1".formatted(match.clauses(" FROM "), violation(reference));
    return statements.guard(reference.parent(), sql, match, cursor -> cursor.next() != null);
  }

  /// Fails if a child's period overlaps a removed one, and the remaining rows do not cover it.
  private void requireStillCovered(Reference reference, KeyEvents keys, boolean locks) {
    List<KeyMatch.Part> parts = parts(reference);
    parts.add(parts.removeLast().overlapping());
    KeyMatch match = KeyMatch.joining(keys, parts);
    String sql =
        "SELECT %s FROM %s AS child_row%s AND %s LIMIT 1"
            .formatted(
                String.join(", ", Each.map(parts, it -> KeyMatch.column(it.place()))),
                child(reference),
                match.clauses(", "),
                violation(reference));
    List<Object> key = firstRow(reference, sql, parts.size(), match);
    if (key != null && locks) {
      key = firstRow(reference, sql + " FOR KEY SHARE OF child_row", parts.size(), match);
    }
    if (key != null) {
      throw stillReferenced(reference, texts(keys.types(), key.subList(0, parts.size())));
    }
  }

  private String violation(Reference reference) {
    return KeyComparison.violation(
        reference.key(), reference.child(), "child_row", catalogView.catalog());
  }

  private static boolean isRetyped(Reference reference, KeyEvents keys) {
    return keys.kind().removes()
        ? !KeyMatch.fits(keys, reference.parent(), reference.key().referencedColumnIds())
        : !KeyMatch.fits(keys, reference.child(), reference.key().columnIds());
  }

  private List<KeyMatch.Part> parts(Reference reference) {
    CatalogExtensions extensions =
        new CatalogExtensions(catalogView.catalog(), reference.child().databaseId());
    List<String> columns = reference.childColumns();
    List<KeyMatch.Part> parts = new ArrayList<>();
    for (KeyComparison each :
        KeyComparison.of(reference.key(), reference.child(), reference.parent())) {
      int place = parts.size();
      boolean prunes =
          reference
              .child()
              .partitioning()
              .keyColumnIds()
              .contains(reference.key().columnIds().get(place));
      parts.add(
          new KeyMatch.Part(
              columns.get(place),
              place,
              it -> each.operand(it, extensions),
              prunes,
              KeyComparison.EQUALS));
    }
    return parts;
  }

  /// Finds a row that still has one of the partly null keys by any of its non-null values.
  private void requireNotPartlyNull(Reference reference, KeyEvents keys) {
    String own = String.join(", ", Each.map(reference.childColumns(), it -> "child_row." + it));
    for (KeyMatch.Part part : parts(reference)) {
      List<@Nullable Object[]> few = keys.few();
      if (few != null && Each.all(few, it -> it[part.place()] == null)) {
        continue;
      }
      KeyMatch match = KeyMatch.ofOldKeys(keys, List.of(part));
      String sql =
          "SELECT %s FROM %s AS child_row%s AND pg_catalog.num_nulls(%s) OPERATOR(pg_catalog.>) 0 LIMIT 1"
              .formatted(holder(reference), child(reference), match.clauses(", "), own);
      List<Object> row = firstRow(reference, sql, 1, match);
      if (row != null) {
        throw refused(
            reference,
            row.getLast(),
            "MATCH FULL does not allow mixing of null and nonnull key values.");
      }
    }
  }

  private void requirePresent(Reference reference, KeyEvents keys) {
    List<Object> key = referenced(reference, keys, true, false);
    if (key != null) {
      throw absent(reference, key);
    }
  }

  /// Returns the first of the keys that a child row still refers to once it is locked. The keys go
  /// in the order of their removal, as in PostgreSQL, because a check that must fail at an early
  /// key could deadlock if it waited for the child of a later one. Halving the keys keeps the scans
  /// of a child without an index few.
  private @Nullable List<Object> firstReferenced(
      Reference reference, KeyEvents keys, boolean missing) {
    List<@Nullable Object[]> few = keys.few();
    if (few == null || few.size() == 1) {
      return referenced(reference, keys, missing, true);
    }
    if (referenced(reference, keys, missing, false) == null) {
      return null;
    }
    int half = few.size() / 2;
    try (KeyEvents early = keys.with(few.subList(0, half));
        KeyEvents late = keys.with(few.subList(half, few.size()))) {
      List<Object> key = firstReferenced(reference, early, missing);
      return key != null ? key : firstReferenced(reference, late, missing);
    }
  }

  /// Returns one of the keys that a child row refers to, in the child's column types, or null if
  /// there is none. The row's [#holder] follows the key.
  ///
  /// @param missing whether to consider only keys that the referenced table lacks
  /// @param locks whether the row is locked FOR KEY SHARE
  private @Nullable List<Object> referenced(
      Reference reference, KeyEvents keys, boolean missing, boolean locks) {
    List<String> own = new ArrayList<>(Each.map(reference.childColumns(), it -> "child_row." + it));
    own.add(holder(reference));
    KeyMatch match = KeyMatch.ofOldKeys(keys, parts(reference));
    String absent = missing ? " AND " + violation(reference) : "";
    String sql =
        "SELECT %s FROM %s AS child_row%s%s LIMIT 1%s"
            .formatted(
                String.join(", ", own),
                child(reference),
                match.clauses(", "),
                absent,
                locks ? " FOR KEY SHARE OF child_row" : "");
    return firstRow(reference, sql, own.size(), match);
  }

  /// Returns the SQL for the id of the table that stores a child row, which errors name.
  private static String holder(Reference reference) {
    TableDescriptor child = reference.child();
    return PartitionTree.showsLeaves(child) ? "child_row.tableoid" : Long.toString(child.id());
  }

  private @Nullable List<Object> firstRow(
      Reference reference, String sql, int columns, KeyMatch match) {
    return statements.<@Nullable List<Object>>guard(
        reference.child(),
        sql,
        match,
        cursor -> {
          Batch found = cursor.next();
          return found == null
              ? null
              : IntStream.range(0, columns)
                  .mapToObj(i -> Objects.requireNonNull(found.get(0, i)))
                  .toList();
        });
  }

  private String child(Reference reference) {
    return qualified(reference.child());
  }

  private String qualified(TableDescriptor table) {
    return Names.ownRows(table, catalogView.catalog());
  }

  private @Nullable Reference find(long keyOid) {
    CatalogSnapshot catalog = catalogView.catalog();
    TableDescriptor child = catalog.tableOfForeignKey(keyOid).orElse(null);
    if (child != null) {
      for (ForeignKey key : child.foreignKeys()) {
        if (key.oid() == keyOid && key.enforced()) {
          TableDescriptor parent = catalog.table(key.referencedTableId()).orElse(null);
          return parent == null ? null : new Reference(key, child, parent);
        }
      }
    }
    return null;
  }

  private SqlException absent(Reference reference, List<Object> values) {
    return refused(
            reference,
            values.getLast(),
            "Key (%s)=(%s) is not present in table \"%s\"."
                .formatted(
                    names(reference.child(), reference.key().columnIds()),
                    texts(reference, values),
                    reference.parent().name()))
        .showing(
            ShownValues.ofAbsentKey(
                reference.child().id(), reference.key().columnIds(), reference.parent().name()));
  }

  private SqlException refused(Reference reference, Object holderId, String detail) {
    TableDescriptor holder = catalogView.catalog().table((Long) holderId).orElse(reference.child());
    return violation(
        SqlState.FOREIGN_KEY_VIOLATION,
        "insert or update on table \"%s\" violates foreign key constraint \"%s\""
            .formatted(holder.name(), reference.key().name()),
        detail,
        holder,
        reference);
  }

  private SqlException stillReferenced(Reference reference, String values) {
    return keyInUse(reference, values, SqlState.FOREIGN_KEY_VIOLATION, "", "still referenced");
  }

  private SqlException restricted(Reference reference, String values) {
    return keyInUse(
        reference, values, SqlState.RESTRICT_VIOLATION, "RESTRICT setting of ", "referenced");
  }

  private SqlException keyInUse(
      Reference reference, String values, SqlState state, String part, String relation) {
    String child = reference.child().name();
    return violation(
            state,
            "update or delete on table \"%s\" violates %sforeign key constraint \"%s\" on table \"%s\""
                .formatted(reference.parent().name(), part, reference.key().name(), child),
            "Key (%s)=(%s) is %s from table \"%s\"."
                .formatted(
                    names(reference.parent(), reference.key().referencedColumnIds()),
                    values,
                    relation,
                    child),
            reference.child(),
            reference)
        .showing(
            new ShownValues(
                reference.parent().id(),
                reference.key().referencedColumnIds(),
                "Key is %s from table \"%s\".".formatted(relation, child)));
  }

  private SqlException violation(
      SqlState state, String message, String detail, TableDescriptor table, Reference reference) {
    String schema = catalogView.catalog().schema(table.schemaId()).orElseThrow().name();
    return new SqlException(state, message)
        .withDetail(detail)
        .withSubject(new SqlException.Subject(schema, table.name(), null, reference.key().name()));
  }

  private static String names(TableDescriptor table, List<Integer> columnIds) {
    return String.join(", ", columnIds.stream().map(id -> table.column(id).name()).toList());
  }

  private String texts(Reference reference, List<Object> values) {
    List<SqlType> types =
        Each.map(reference.key().columnIds(), id -> reference.child().column(id).type());
    return texts(types, values.subList(0, types.size()));
  }

  private String texts(List<SqlType> types, List<Object> values) {
    List<String> texts = new ArrayList<>();
    for (int i = 0; i < values.size(); i++) {
      texts.add(TextFormat.format(values.get(i), types.get(i), statements.evaluation()));
    }
    return String.join(", ", texts);
  }
}
