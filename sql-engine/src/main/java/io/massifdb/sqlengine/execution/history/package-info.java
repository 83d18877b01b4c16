/// Lists the commits that changed a table or one of its rows, so that a user can find the moment
/// before a mistake.
@NullMarked
package io.massifdb.sqlengine.execution.history;

import org.jspecify.annotations.NullMarked;
