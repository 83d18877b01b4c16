/// The functions that read the catalog, such as `has_table_privilege` and `pg_get_viewdef`.
@NullMarked
package io.massifdb.systemcatalog.function;

import org.jspecify.annotations.NullMarked;
