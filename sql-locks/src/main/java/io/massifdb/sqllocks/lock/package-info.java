/// Locks on tables, on other catalog objects and on advisory numbers. [LockManager] is the entry
/// point. `docs/internals/transactions.md` and ADR 0096 describe the protocol.
@NullMarked
package io.massifdb.sqllocks.lock;

import org.jspecify.annotations.NullMarked;
