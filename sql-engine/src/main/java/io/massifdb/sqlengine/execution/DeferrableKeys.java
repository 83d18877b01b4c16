package io.massifdb.sqlengine.execution;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.ddl.Names;
import io.massifdb.execution.access.Specs;
import io.massifdb.execution.reference.KeyEvents;
import io.massifdb.execution.write.row.DuplicateKeys;
import io.massifdb.execution.write.row.ExclusionCheck;
import io.massifdb.execution.write.row.KeyHolders;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.planner.plan.Locking;
import io.massifdb.sqlengine.state.authorization.RunAs;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Checks deferrable unique and primary keys. Their indexes admit duplicates, so the check counts
/// the rows that have each written value. That read is validated at commit at every isolation
/// level, so of two concurrent transactions that write the same value only one commits. A lock on
/// each value makes the later one wait and see the other's row, so that it fails with 23505 rather
/// than 40001.
record DeferrableKeys(InternalExecutor statements, CatalogSnapshot catalog) {
  /// Null when the key was dropped.
  @Nullable IndexDescriptor find(long oid) {
    return catalog.tableOfForeignKey(oid).stream()
        .flatMap(table -> table.indexes().stream())
        .filter(index -> index.oid() == oid)
        .findFirst()
        .orElse(null);
  }

  /// Fails if two rows share one of the values.
  void check(KeyEvents keys) {
    IndexDescriptor index = find(keys.keyOid());
    if (index == null) {
      return;
    }
    TableDescriptor table = catalog.tableOfForeignKey(keys.keyOid()).orElseThrow();
    if (!KeyMatch.fits(keys, table, index.columnIds())) {
      return;
    }
    if (index.excludes()) {
      statements.run(
          RunAs.forKeyOf(table), evaluation -> checkExclusion(keys, table, index, evaluation));
      return;
    }

    List<String> columns =
        index.columnIds().stream().map(id -> Names.quoted(table.column(id).name())).toList();
    KeyMatch match =
        KeyMatch.ofOldKeys(
            keys,
            IntStream.range(0, columns.size())
                .mapToObj(i -> new KeyMatch.Part(columns.get(i), i, UnaryOperator.identity()))
                .toList());
    List<String> own = columns.stream().map(column -> "child_row." + column).toList();
    String query =
        "SELECT %1$s FROM %2$s AS child_row"
            .formatted(String.join(", ", own), Names.ownRows(table, catalog));
    String repeated =
        " GROUP BY "
            + String.join(", ", own)
            + " HAVING pg_catalog.count(*) OPERATOR(pg_catalog.>) 1 LIMIT 1";
    requireNone(query + match.clauses(", ") + repeated, match, table, index);
    if (keys.hasNulls()) {
      requireNone(
          query + " WHERE " + String.join(" IS NULL OR ", own) + " IS NULL" + repeated,
          match,
          table,
          index);
    }
  }

  /// Locks each value, using a key that no index entry has. A large set of values is not locked,
  /// since each lock takes memory.
  void lock(KeyEvents keys) {
    IndexDescriptor key = find(keys.keyOid());
    if (key == null || key.excludes()) {
      return;
    }
    TableDescriptor table = catalog.tableOfForeignKey(keys.keyOid()).orElseThrow();
    IndexLayout index = layout(table).index(key.id());
    List<@Nullable Object[]> values = keys.few();
    if (values != null && !values.isEmpty() && KeyMatch.fits(keys, table, key.columnIds())) {
      var _ =
          statements
              .guardedData()
              .reads()
              .read(
                  values.stream()
                      .map(it -> index.keyOf(Arrays.asList(it)))
                      .distinct()
                      .sorted()
                      .toList(),
                  Specs.check(Locking.EXCLUSIVE))
              .values();
    }
  }

  private TableLayout layout(TableDescriptor table) {
    return TableLayout.of(table, catalog.schema(table.schemaId()).orElseThrow().name());
  }

  private TableLayout layout(TableDescriptor table, IndexDescriptor index) {
    return table.expressionsOf(index).isEmpty() ? layout(table) : statements.indexedLayout(table);
  }

  private void checkExclusion(
      KeyEvents keys, TableDescriptor table, IndexDescriptor index, EvaluationContext evaluation) {
    TableLayout layout = layout(table, index);
    ExclusionCheck exclusion =
        new ExclusionCheck(layout, layout.index(index.id()), statements.guardedData(), evaluation);
    keys.spooled()
        .forEach(batch -> {
          List<@Nullable Object[]> values = new ArrayList<>();
          for (int i = 0; i < batch.size(); i++) {
            values.add(batch.datums(i));
          }
          // The caller arranges for the whole check to be repeated.
          statements
              .guardedData()
              .checks()
              .guardRepeatably(() -> exclusion.checkHolders(values), 0, null);
        });
  }

  /// A duplicate counts only if no other transaction is about to remove it.
  private void requireNone(
      String sql, KeyMatch match, TableDescriptor table, IndexDescriptor index) {
    while (true) {
      Optional<@Nullable Object[]> duplicate =
          statements.guard(
              table,
              sql,
              match,
              cursor -> Optional.ofNullable(cursor.next()).map(it -> it.datums(0)));
      if (duplicate.isEmpty()) {
        return;
      }
      statements.run(
          RunAs.forKeyOf(table),
          evaluation -> {
            TableLayout layout = layout(table, index);
            IndexLayout key = layout.index(index.id());
            if (!new KeyHolders(layout, key, statements.guardedData(), evaluation)
                .awaitDeparture(duplicate.get())) {
              throw DuplicateKeys.error(layout, key, duplicate.get(), statements.evaluation());
            }
          });
    }
  }
}
