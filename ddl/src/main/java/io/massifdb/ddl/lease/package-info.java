/// The leases under which transactions use a catalog version, and fences around tables.
@NullMarked
package io.massifdb.ddl.lease;

import org.jspecify.annotations.NullMarked;
