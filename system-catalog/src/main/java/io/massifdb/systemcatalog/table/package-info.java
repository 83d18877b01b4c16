/// The contract of a system table, its access paths, and the base classes that build and cache
/// rows.
@NullMarked
package io.massifdb.systemcatalog.table;

import org.jspecify.annotations.NullMarked;
