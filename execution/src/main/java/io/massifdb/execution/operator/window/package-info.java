/// Window functions and their frames.
@NullMarked
package io.massifdb.execution.operator.window;

import org.jspecify.annotations.NullMarked;
