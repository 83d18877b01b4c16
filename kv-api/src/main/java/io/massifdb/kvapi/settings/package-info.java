/// Cluster settings: tunables that are the same on all nodes.
/// [io.massifdb.kvapi.settings.ClusterSetting] declares one, and
/// [io.massifdb.kvapi.settings.ClusterSettings] has the current values of a node.
@NullMarked
package io.massifdb.kvapi.settings;

import org.jspecify.annotations.NullMarked;
