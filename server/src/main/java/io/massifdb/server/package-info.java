/**
 * The composition root: it joins the other modules into a running node.
 *
 * <p>{@link Main} parses the command line. {@code NodeProcess} opens the data directory, the ports
 * and the production seams, and builds a {@code Node} over them. The simulation builds the same
 * {@code Node} over simulated seams, and {@code embedded} runs nodes inside an application.
 *
 * <p>The module also holds what only a real process has: the SQL and HTTP ports, logins,
 * certificates and the memory budget.
 */
@NullMarked
package io.massifdb.server;

import org.jspecify.annotations.NullMarked;
