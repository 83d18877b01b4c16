/// The leases under which transactions use a catalog version.
@NullMarked
package io.massifdb.sqllocks.lease;

import org.jspecify.annotations.NullMarked;
