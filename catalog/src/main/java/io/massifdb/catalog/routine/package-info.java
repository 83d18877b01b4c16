/// The parts of a function, a procedure or an aggregate, and how [CatalogRoutines] finds one.
@NullMarked
package io.massifdb.catalog.routine;

import org.jspecify.annotations.NullMarked;
