package io.massifdb.sqlfrontend.tree;

import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;

/// A locking clause, such as `FOR UPDATE [OF a, b] [NOWAIT | SKIP LOCKED]`.
///
/// @param tables those after OF; empty means all
public record LockingClause(RowLock lock, List<SqlIdentifier> tables) {}
