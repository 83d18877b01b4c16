/// An engine's content on the heap, for the simulation and for embedded databases.
@NullMarked
package io.massifdb.kvapi.memory;

import org.jspecify.annotations.NullMarked;
