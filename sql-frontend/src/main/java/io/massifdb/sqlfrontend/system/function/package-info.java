/** The functions that read the catalog, such as pg_get_indexdef and has_table_privilege. */
@NullMarked
package io.massifdb.sqlfrontend.system.function;

import org.jspecify.annotations.NullMarked;
