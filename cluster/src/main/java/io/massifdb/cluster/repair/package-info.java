/// Handles diverged replicas, corrupt files and a full disk on a running node. Read [Repairs]
/// first.
@NullMarked
package io.massifdb.cluster.repair;

import org.jspecify.annotations.NullMarked;
