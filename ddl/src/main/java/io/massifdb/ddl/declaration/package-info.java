/// Keeps what DDL declares without effect, so that the system tables and dumps show it again:
/// storage parameters, operator classes, options of columns, UNLOGGED and CLUSTER ON.
///
/// Earlier releases accepted these clauses unchecked. So one that PostgreSQL refuses gives its
/// message as a warning and is not kept, and the statement succeeds.
@NullMarked
package io.massifdb.ddl.declaration;

import org.jspecify.annotations.NullMarked;
