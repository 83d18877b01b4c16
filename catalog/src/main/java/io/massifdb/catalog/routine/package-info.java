/// The parameters and the body of a function, a procedure or an aggregate.
@NullMarked
package io.massifdb.catalog.routine;

import org.jspecify.annotations.NullMarked;
