/// Runs `nextval`, `currval` and `setval` for one session.
@NullMarked
package io.massifdb.sqlengine.transaction.sequence;

import org.jspecify.annotations.NullMarked;
