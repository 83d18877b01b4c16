/// The system tables and functions that describe partitioned tables.
@NullMarked
package io.massifdb.systemcatalog.partition;

import org.jspecify.annotations.NullMarked;
