/** Functions on text and bytea. */
 * Functions on text and bytea, including encodings and digests.
package io.massifdb.expression.function.string;

import org.jspecify.annotations.NullMarked;
