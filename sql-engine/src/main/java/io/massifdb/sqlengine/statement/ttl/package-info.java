/// What the job of a TTL does inside its session: it finds expired rows ([ExpiryScan]) and deletes
/// them ([KeyedDelete]), in the transactions of [ExpiredRows].
@NullMarked
package io.massifdb.sqlengine.statement.ttl;

import org.jspecify.annotations.NullMarked;
