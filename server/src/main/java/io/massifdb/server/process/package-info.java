/// Runs one node in a real process, with its data directory, ports and production seams.
@NullMarked
package io.massifdb.server.process;

import org.jspecify.annotations.NullMarked;
