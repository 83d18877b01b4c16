/// Runs a physical plan in a transaction.
///
/// [Executor] takes a plan and an `ExecutionContext`, and returns a [ResultCursor].
/// [OperatorFactory] makes one operator per plan node; each pulls batches from its inputs.
/// Operators reach the data only through `DataAccess`, which tests implement with a sorted map. One
/// thread at a time uses a cursor, and the caller closes it.
///
/// An operator reserves what it holds from the query's memory budget, and spills to disk or fails
/// with 53200 when the budget is used up. A statement that writes does all its work in the first
/// call of the cursor. It leaves the actions of foreign keys to the caller.
@NullMarked
package io.massifdb.execution;

import org.jspecify.annotations.NullMarked;
