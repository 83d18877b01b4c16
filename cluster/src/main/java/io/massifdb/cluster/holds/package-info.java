/// Holds keep history from garbage collection for backups and change streams. Start with [Holds].
@NullMarked
package io.massifdb.cluster.holds;

import org.jspecify.annotations.NullMarked;
