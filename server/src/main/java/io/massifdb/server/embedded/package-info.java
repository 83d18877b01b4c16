/// Nodes inside one process. [io.massifdb.server.embedded.EmbeddedNodes] serves
/// `jdbc:massif:embedded:` URLs with a cluster that has no ports and takes faults on request;
/// [io.massifdb.server.embedded.EmbeddedCluster] is one on loopback ports, for the demo and for
/// tests.
@NullMarked
package io.massifdb.server.embedded;

import org.jspecify.annotations.NullMarked;
