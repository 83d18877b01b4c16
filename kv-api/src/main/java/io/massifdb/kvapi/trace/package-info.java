/// Statement tracing. [Tracer] is the seam to the recorder. Code that runs a statement opens
/// [Span]s, which do nothing unless the statement is traced. Span names and attributes hold no keys
/// or values.
@NullMarked
package io.massifdb.kvapi.trace;

import org.jspecify.annotations.NullMarked;
