/// DECLARE, FETCH, MOVE and CLOSE, for clients and for routines.
@NullMarked
package io.massifdb.sqlengine.statement.cursor;

import org.jspecify.annotations.NullMarked;
