/// The lists of all types, functions and operator classes, and the choice among overloads.
@NullMarked
package io.massifdb.expression.registry;

import org.jspecify.annotations.NullMarked;
