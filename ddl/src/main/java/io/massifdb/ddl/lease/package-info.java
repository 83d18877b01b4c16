/// The leases under which transactions use a catalog version.
@NullMarked
package io.massifdb.ddl.lease;

import org.jspecify.annotations.NullMarked;
