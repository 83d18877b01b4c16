/// Discovers the nodes of a cluster and decides where connections go. Read [Topology] first.
///
/// This package is not API: its classes are public only for the driver's other packages, and any
/// release may change or remove them.
@NullMarked
package io.massifdb.jdbc.internal.topology;

import org.jspecify.annotations.NullMarked;
