package io.massifdb.sqlengine.statement.job;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.vector.Batch;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.txnlayer.Transaction;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Lets a job that runs on its statement's thread end in the session's transaction. Only there can
/// it lock tables that are in use, validate foreign keys and insert rows.
public interface JobTransaction {
  /// The session's user and its transaction's catalog.
  DdlContext context();

  /// Releases the session's catalog before a long wait, so that it blocks no schema change.
  void releaseCatalog();

  /// Runs calls of another transaction, whose waits then end when the statement is cancelled or
  /// times out.
  void waitIn(Transaction other, Runnable calls);

  /// Runs the work and commits it, or rolls it back if it throws. The methods below are for that
  /// work.
  void commit(Consumer<Transaction> work);

  /// Changes the catalog under the locks of DDL.
  ///
  /// @param frozen returns the ids of further tables that nobody else may write until the commit
  /// @param change is called again if other DDL commits while this one waits for its locks
  void change(
      Statement statement,
      Function<CatalogSnapshot, List<Long>> frozen,
      UnaryOperator<CatalogSnapshot> change);

  /// Runs a DDL statement with the user's rights.
  void define(String sql);

  /// Returns the error for a row of the table that violates the key, or null if there is none.
  @Nullable SqlException violation(TableDescriptor table, ForeignKey key);

  /// Inserts rows that the table had before, and returns their number. It fires no trigger and
  /// leaves the foreign keys to the caller.
  ///
  /// @param columns may include the hidden key
  /// @param rows passes batches with values of the columns' types to its argument
  long insert(
      TableDescriptor table, List<ColumnDescriptor> columns, Consumer<Consumer<Batch>> rows);
}
