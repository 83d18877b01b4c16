package io.massifdb.sqlfrontend.tree;

import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;

/// `FOR UPDATE [OF a, b] [NOWAIT | SKIP LOCKED]` and its kin.
///
/// @param tables behind OF; empty means all
public record LockingClause(RowLock lock, List<SqlIdentifier> tables) {}
