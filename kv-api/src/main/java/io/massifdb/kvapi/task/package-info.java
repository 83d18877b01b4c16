/// Waiting by the clock: the [Deadline] of a call.
@NullMarked
package io.massifdb.kvapi.task;

import org.jspecify.annotations.NullMarked;
