/// The geometric types of the plane. [io.massifdb.expression.datatype.geometry.Shapes] turns datums
/// into [io.massifdb.expression.datatype.geometry.Shape]s, of which the operators are made.
@NullMarked
package io.massifdb.expression.datatype.geometry;

import org.jspecify.annotations.NullMarked;
