/// Work that repeats. A [PeriodicTask] runs in the background, a [Backoff] spaces the attempts of a
/// call, and a [Deadline] bounds them. Other code does not sleep unless waiting is its job, and a
/// test checks that.
@NullMarked
package io.massifdb.kvapi.task;

import org.jspecify.annotations.NullMarked;
