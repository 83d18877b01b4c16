/// The subcommands of `massif` that run or administer nodes: start, init, cert, node, range, debug.
@NullMarked
package io.massifdb.server.command;

import org.jspecify.annotations.NullMarked;
