package io.massifdb.sqlengine.statement.ddl;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.CheckConstraint;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableTriggers;
import io.massifdb.catalog.name.KeyComparison;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.Names;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.table.ForeignKeyDefinition;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.execution.TableLoad;
import io.massifdb.sqlengine.state.authorization.AccessRule;
import io.massifdb.sqlengine.state.authorization.RunAs;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.statement.job.JobTransaction;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqllocks.lock.LockMode;
import io.massifdb.txnlayer.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The [JobTransaction] of a session. Its queries name tables by id, since a restore may work in
/// another database than the session's.
public record SessionJobTransaction(
    SessionTransaction transaction,
    PlanExecutor executor,
    DdlContexts contexts,
    DdlRunner ddl,
    Runnable commitTransaction)
    implements JobTransaction {
  /// The job has checked the rights. The locks are those of adding a foreign key.
  private static final DdlHandler LOCKING =
      new DdlHandler(
              AccessRule.Unchecked.ITEM_BY_ITEM, context -> SchemaChange.of(context.catalog()))
          .locking(LockMode.SHARE_ROW_EXCLUSIVE);

  @Override
  public DdlContext context() {
    return contexts.current();
  }

  @Override
  public void releaseCatalog() {
    transaction.schema().releaseCatalog();
  }

  @Override
  public void waitIn(Transaction other, Runnable calls) {
    transaction.kv().waitInAuxiliary(other, calls);
  }

  @Override
  public void commit(Consumer<Transaction> work) {
    transaction.status().ensure();
    try {
      work.accept(transaction.kv().open());
      commitTransaction.run();
    } catch (RuntimeException e) {
      // The job's clean-up must not wait for this transaction's locks.
      transaction.rollback();
      throw e;
    } finally {
      transaction.status().ensure();
    }
    transaction.nesting().neverRepeat();
  }

  @Override
  public void change(
      Statement statement,
      Function<CatalogSnapshot, List<Long>> frozen,
      UnaryOperator<CatalogSnapshot> change) {
    transaction
        .schema()
        .runDdl(() -> {
          CatalogSnapshot before = transaction.schema().catalog();
          CatalogSnapshot after = change.apply(before);
          new DdlLocks(
                  statement,
                  LOCKING,
                  false,
                  contexts.of(before),
                  transaction.schema(),
                  transaction.locks())
              .changing(SchemaChange.of(after))
              .freezing(frozen.apply(before))
              .reading()
              .take();
          if (!after.changesSince(before).isEmpty()) {
            transaction.schema().change(after, List.of());
          }
        });
  }

  @Override
  public void define(String sql) {
    ddl.runAsPart(sql);
  }

  @Override
  public @Nullable SqlException violation(TableDescriptor table, ForeignKey key) {
    CatalogSnapshot catalog = transaction.schema().catalog();
    SchemaChange.NewCheck check =
        ForeignKeyDefinition.checked(catalog, table, key).checks().getFirst();
    String sql =
        "SELECT %s FROM %s AS %s WHERE %s LIMIT 1"
            .formatted(
                check.detail(),
                byId(table, key.columnIds()),
                SchemaChange.ROW,
                KeyComparison.violation(
                    key,
                    table,
                    SchemaChange.ROW,
                    byId(
                        catalog.table(key.referencedTableId()).orElseThrow(),
                        key.referencedColumnIds()),
                    catalog));
    return executor.internal().ownValue(RunAs.ownerOf(table, catalog), sql) instanceof String detail
        ? check.error().apply(table).withDetail(detail)
        : null;
  }

  /// A subquery that gives columns of the table under their names.
  private static String byId(TableDescriptor table, List<Integer> columnIds) {
    String columns =
        columnIds.stream()
            .distinct()
            .map(id ->
                "stored."
                    + StoredText.column(table.id(), id)
                    + " AS "
                    + Names.quoted(table.column(id).name()))
            .collect(Collectors.joining(", "));
    return "(SELECT %s FROM %s AS stored)"
        .formatted(columns, table.only() + StoredText.relation(table.id()));
  }

  @Override
  public long insert(
      TableDescriptor table, List<ColumnDescriptor> columns, Consumer<Consumer<Batch>> rows) {
    CatalogSnapshot catalog = transaction.schema().catalog();
    CatalogSnapshot plain = catalog;
    for (TableDescriptor ancestor : PartitionTree.ancestors(catalog, table)) {
      plain = plain.with(ancestor.withForeignKeys(List.of()));
    }
    // Old rows may violate a constraint that is NOT VALID.
    TableDescriptor target =
        table
            .withoutUnvalidatedNotNulls()
            .withChecks(Each.filter(table.checks(), CheckConstraint::validated))
            .withForeignKeys(List.of())
            .withTriggers(TableTriggers.NONE);
    List<@Nullable SqlType> types = new ArrayList<>();
    List<String> parameters = new ArrayList<>();
    for (ColumnDescriptor column : columns) {
      target = target.withColumn(column.id(), it -> it.withHidden(false));
      // The assignment then checks today's length, precision and domain.
      types.add(column.type().base().withoutModifiers());
      parameters.add("$" + types.size());
    }
    String sql =
        "INSERT INTO %s (%s) OVERRIDING SYSTEM VALUE VALUES (%s)"
            .formatted(
                StoredText.relation(table.id()),
                String.join(", ", Each.map(columns, it -> Names.quoted(it.name()))),
                String.join(", ", parameters));
    PlannedStatement insert = executor.plans().under(plain.with(target), sql, types);
    return executor
        .internal()
        .call(
            RunAs.ownerOf(table, catalog),
            _ -> {
              try (TableLoad load = new TableLoad(executor, insert.withBatchedWrites())) {
                rows.accept(load::add);
                return load.finish();
              }
            });
  }
}
