/// Reclaims the space of dropped tables and indexes, and of loads that never committed.
@NullMarked
package io.massifdb.ddl.gc;

import org.jspecify.annotations.NullMarked;
