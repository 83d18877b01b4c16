/** The tables and views of pg_catalog, one class each. */
@NullMarked
package io.massifdb.sqlfrontend.system.pgcatalog;

import org.jspecify.annotations.NullMarked;
