/// Helpers for collections.
@NullMarked
package io.massifdb.expression.collect;

import org.jspecify.annotations.NullMarked;
