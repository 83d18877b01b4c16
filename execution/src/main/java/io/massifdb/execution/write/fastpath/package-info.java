/// Saves round trips for simple writes: one that runs where its row lies, and many that are sent
/// together.
@NullMarked
package io.massifdb.execution.write.fastpath;

import org.jspecify.annotations.NullMarked;
