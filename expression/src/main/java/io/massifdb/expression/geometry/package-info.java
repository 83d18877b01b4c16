/// The geometric types of the plane. [io.massifdb.expression.geometry.Shapes] turns datums into
/// [io.massifdb.expression.geometry.Shape]s, of which the operators are made.
@NullMarked
package io.massifdb.expression.geometry;

import org.jspecify.annotations.NullMarked;
