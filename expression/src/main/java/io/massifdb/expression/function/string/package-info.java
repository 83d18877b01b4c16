/// Functions on text and bytea, including patterns, encodings and digests.
@NullMarked
package io.massifdb.expression.function.string;

import org.jspecify.annotations.NullMarked;
