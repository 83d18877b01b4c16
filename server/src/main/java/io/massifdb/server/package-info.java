/// The composition root: it joins the other modules into a running node.
///
/// [Main] parses the command line. `NodeProcess` opens the data directory, the ports and the
/// production seams, and builds a `Node` over them. The simulation builds the same `Node` over
/// simulated seams, and `embedded` runs nodes inside an application.
///
/// The module also holds what only a real process has: the SQL and HTTP ports, logins, certificates
/// and the memory budget.
@NullMarked
package io.massifdb.server;

import org.jspecify.annotations.NullMarked;
