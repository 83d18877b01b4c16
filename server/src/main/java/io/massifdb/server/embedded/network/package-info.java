/// The network between the nodes of one process: queues in memory, with faults on request.
@NullMarked
package io.massifdb.server.embedded.network;

import org.jspecify.annotations.NullMarked;
