/// Where to connect, the session with the server, and its recovery after a lost node.
@NullMarked
package io.massifdb.shell.connection;

import org.jspecify.annotations.NullMarked;
