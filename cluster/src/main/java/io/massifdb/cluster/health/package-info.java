/// Whether a node can serve SQL, and the log of lost peers, lost quorum and overload.
@NullMarked
package io.massifdb.cluster.health;

import org.jspecify.annotations.NullMarked;
