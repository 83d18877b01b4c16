/// Tracks in whose name a session acts, and which rights that role has in the transaction's
/// catalog.
@NullMarked
package io.massifdb.sqlengine.transaction.user;

import org.jspecify.annotations.NullMarked;
