/// The [Rights] that a role has through ownership, grants and memberships.
@NullMarked
package io.massifdb.catalog.privilege;

import org.jspecify.annotations.NullMarked;
