/**
 * Where the load of a range divides, and when a range counts as busy. The allocator decides whether
 * to split.
 */
@NullMarked
package io.massifdb.rangestore.load;

import org.jspecify.annotations.NullMarked;
