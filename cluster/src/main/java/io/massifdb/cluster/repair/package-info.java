/// What a running node does about replicas that differ, corrupt files and a full disk. [Repairs]
/// holds the parts together.
@NullMarked
package io.massifdb.cluster.repair;

import org.jspecify.annotations.NullMarked;
