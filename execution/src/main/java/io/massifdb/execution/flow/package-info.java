/// The protocol by which nodes start flows on each other and pull their rows. Start with [Flows].
@NullMarked
package io.massifdb.execution.flow;

import org.jspecify.annotations.NullMarked;
