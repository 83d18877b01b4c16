/// Commands that need little more than a result: SET, SHOW, CALL, ANALYZE and CHECK TABLE.
@NullMarked
package io.massifdb.sqlengine.statement.command;

import org.jspecify.annotations.NullMarked;
