/// Hash tables and filters over the keys of rows in vectors.
@NullMarked
package io.massifdb.expression.hashtable;

import org.jspecify.annotations.NullMarked;
