/// How one node of production runs, as the command line or the embedded mode has decided it.
@NullMarked
package io.massifdb.server.configuration;

import org.jspecify.annotations.NullMarked;
