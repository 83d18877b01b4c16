/// The ports through which system tables learn the state of sessions, nodes and ranges, and the
/// values that they return. The server implements [SystemState].
@NullMarked
package io.massifdb.systemcatalog.state;

import org.jspecify.annotations.NullMarked;
