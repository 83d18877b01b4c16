/// Prints indexes, constraints, views and triggers as PostgreSQL's `pg_get_*def` functions do.
@NullMarked
package io.massifdb.systemcatalog.definition;

import org.jspecify.annotations.NullMarked;
