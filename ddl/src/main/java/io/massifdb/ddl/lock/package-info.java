/// Locks on tables, on other objects of the catalog and on advisory numbers. `LockManager` is the
/// entry, and ADR 0096 states the protocol.
@NullMarked
package io.massifdb.ddl.lock;

import org.jspecify.annotations.NullMarked;
