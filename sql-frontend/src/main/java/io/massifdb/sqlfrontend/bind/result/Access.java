package io.massifdb.sqlfrontend.bind.result;

import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Publication;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.call.HistoryAccess;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An action of a statement that needs a privilege. Plans are shared between roles, so privileges
/// are checked on each execution.
public sealed interface Access {
  /// @param columnId the column, 0 for the whole relation, [#ANY_COLUMN] where one column of it is
  ///   enough
  /// @param owner of the view through which it happens, who must have the privilege then; null for
  ///   whoever runs the statement
  record OnRelation(long relationId, String privilege, int columnId, @Nullable Owner owner)
      implements Access {}

  /// A table has row-level security, so the plan holds only for the role that it was made for.
  ///
  /// @param apply whether its policies restrict the statement
  record OnPolicies(long tableId, String tableName, boolean apply) implements Access {}

  /// Naming or searching a schema requires USAGE.
  record OnSchema(long schemaId) implements Access {}

  /// Calling a function of the library requires EXECUTE, also inside a view.
  record OnFunction(Function function) implements Access {}

  /// Writing a large object requires a read-write transaction.
  record LargeObjectWrite() implements Access {}

  /// The statement makes a change that a publication sends, and the table's replica identity does
  /// not allow that. As in PostgreSQL, it can be prepared, but fails when it runs.
  record WithoutIdentity(long tableId, Publication.Action action) implements Access {}

  /// Accesses to a table with AS OF SYSTEM TIME, whose ids are those of that time. The plan holds
  /// that moment and its reader, so it serves one statement only.
  record InPast(HistoryAccess.Reader reader, List<Access> accesses) implements Access {}

  int ANY_COLUMN = -1;
}
