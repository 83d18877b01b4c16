/// Finds the key that divides a range's load, and defines when a range is busy. The allocator
/// decides whether to split.
@NullMarked
package io.massifdb.rangestore.load;

import org.jspecify.annotations.NullMarked;
