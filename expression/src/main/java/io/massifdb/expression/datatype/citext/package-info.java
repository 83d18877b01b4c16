/// The type `citext`: text that keeps its spelling and compares as its lower case.
@NullMarked
package io.massifdb.expression.datatype.citext;

import org.jspecify.annotations.NullMarked;
