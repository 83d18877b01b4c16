/// Helpers for collections that are cheaper than streams, for code that runs once for each
/// statement.
@NullMarked
package io.massifdb.expression.collect;

import org.jspecify.annotations.NullMarked;
