/// How the driver finds a server that runs inside the same process, for `jdbc:massif:embedded:`
/// URLs. The server implements [io.massifdb.jdbc.spi.EmbeddedServerProvider] and is found by
/// [java.util.ServiceLoader].
@NullMarked
package io.massifdb.jdbc.spi;

import org.jspecify.annotations.NullMarked;
