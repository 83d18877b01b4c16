/// Finds the parameter types and result columns of a statement before it runs.
@NullMarked
package io.massifdb.sqlengine.statement.prepared;

import org.jspecify.annotations.NullMarked;
