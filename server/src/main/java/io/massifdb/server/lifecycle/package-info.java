/// How a node comes and goes without disturbing clients: [io.massifdb.server.lifecycle.Drain]
/// before it stops, [io.massifdb.server.lifecycle.CatchUp] after it has started.
@NullMarked
package io.massifdb.server.lifecycle;

import org.jspecify.annotations.NullMarked;
