/// Tables that are computed, not stored: `pg_catalog`, `information_schema` and `massif_internal`.
///
/// Each table has an entry in `columns.txt`, a class that gives its rows, and a line in
/// [SystemTables]. The rows come from the statement's catalog snapshot (`database`) and from the
/// ports of `state`, which the server implements. `table` has the base classes, and `function` the
/// functions that read the catalog.
@NullMarked
package io.massifdb.systemcatalog;

import org.jspecify.annotations.NullMarked;
