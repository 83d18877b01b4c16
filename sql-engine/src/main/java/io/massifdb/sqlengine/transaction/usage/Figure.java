package io.massifdb.sqlengine.transaction.usage;

import io.massifdb.systemcatalog.state.Counter;

/// The value of one counter of a database, table or index on one node.
record Figure(long oid, Counter counter, long value) {}
