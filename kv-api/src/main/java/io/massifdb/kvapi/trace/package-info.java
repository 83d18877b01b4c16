/**
 * Traces of statements. {@link io.massifdb.kvapi.trace.Tracer} is the seam to whatever records
 * them; code on a statement's way opens {@link io.massifdb.kvapi.trace.Span}s, which do nothing
 * unless that statement is traced. Names and attributes of spans hold no keys or values.
 */
@NullMarked
package io.massifdb.kvapi.trace;

import org.jspecify.annotations.NullMarked;
