/// Keeps what DDL declares without effect, so that the system tables and dumps show it again:
/// storage parameters, operator classes, options of columns, UNLOGGED and CLUSTER ON.
///
/// A declaration that PostgreSQL refuses fails with the same error.
@NullMarked
package io.massifdb.ddl.declaration;

import org.jspecify.annotations.NullMarked;
