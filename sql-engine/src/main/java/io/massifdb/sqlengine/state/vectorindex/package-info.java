/// The background work of vector indexes.
@NullMarked
package io.massifdb.sqlengine.state.vectorindex;

import org.jspecify.annotations.NullMarked;
