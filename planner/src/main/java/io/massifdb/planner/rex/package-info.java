/// Translates Calcite's row expressions into the executor's, in statements and in the definitions
/// of tables.
@NullMarked
package io.massifdb.planner.rex;

import org.jspecify.annotations.NullMarked;
