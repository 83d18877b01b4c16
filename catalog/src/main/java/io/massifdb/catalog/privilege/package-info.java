/** Grants and memberships, and the {@link Rights} that a role has through them. */
@NullMarked
package io.massifdb.catalog.privilege;

import org.jspecify.annotations.NullMarked;
