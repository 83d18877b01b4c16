/// Parts of a plan under construction ([Piece]), and the orders and row goals ([FirstRows]) that
/// are asked of them.
@NullMarked
package io.massifdb.planner.piece;

import org.jspecify.annotations.NullMarked;
