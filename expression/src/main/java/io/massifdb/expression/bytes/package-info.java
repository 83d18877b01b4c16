/// Growing buffers and readers of bytes, from which all binary forms are made.
@NullMarked
package io.massifdb.expression.bytes;

import org.jspecify.annotations.NullMarked;
