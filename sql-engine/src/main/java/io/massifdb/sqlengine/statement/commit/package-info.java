/// BEGIN, COMMIT, ROLLBACK, savepoints and LOCK, with the work that surrounds a commit.
@NullMarked
package io.massifdb.sqlengine.statement.commit;

import org.jspecify.annotations.NullMarked;
