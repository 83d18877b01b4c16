/// The types, defaults and expressions of columns, which tables and indexes both need.
@NullMarked
package io.massifdb.ddl.column;

import org.jspecify.annotations.NullMarked;
