/// Format versions: the one that a data directory carries, the range that a build speaks, and the
/// one that is active in the cluster. docs/internals/formats/README.md lists them.
@NullMarked
package io.massifdb.cluster.version;

import org.jspecify.annotations.NullMarked;
