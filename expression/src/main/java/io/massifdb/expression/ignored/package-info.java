/// Features that MassifDB accepts and ignores for the sake of PostgreSQL's clients, and the notices
/// that say so.
@NullMarked
package io.massifdb.expression.ignored;

import org.jspecify.annotations.NullMarked;
