/// A database as PostgreSQL's catalog describes it: schemas, relations, indexes and constraints by
/// oid. [DatabaseView] is the entry.
@NullMarked
package io.massifdb.systemcatalog.database;

import org.jspecify.annotations.NullMarked;
