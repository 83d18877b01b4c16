/** Prepared statements: PREPARE and EXECUTE, and the extended query protocol. */
@NullMarked
package io.massifdb.sqlengine.prepared;

import org.jspecify.annotations.NullMarked;
