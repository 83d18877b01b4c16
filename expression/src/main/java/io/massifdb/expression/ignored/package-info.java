/// What MassifDB accepts for the sake of PostgreSQL's clients although it has no effect, and the
/// notices that say so.
@NullMarked
package io.massifdb.expression.ignored;

import org.jspecify.annotations.NullMarked;
