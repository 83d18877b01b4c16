/// Row-level TTL above the sessions (ADR 0160). [TtlScheduler] starts a [TtlJob] for each table
/// that is due, whose [TtlPass] deletes in a session of the table's owner. [RowTtls] wires them.
@NullMarked
package io.massifdb.sqlengine.ttl;

import org.jspecify.annotations.NullMarked;
