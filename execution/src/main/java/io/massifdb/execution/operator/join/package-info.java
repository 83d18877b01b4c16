/// Hash, merge, lookup and nested loop joins.
@NullMarked
package io.massifdb.execution.operator.join;

import org.jspecify.annotations.NullMarked;
