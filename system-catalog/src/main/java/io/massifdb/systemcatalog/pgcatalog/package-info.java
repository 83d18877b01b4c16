/// The tables and views of `pg_catalog` that describe schema objects, roles and settings.
@NullMarked
package io.massifdb.systemcatalog.pgcatalog;

import org.jspecify.annotations.NullMarked;
