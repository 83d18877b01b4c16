/// Real nodes are killed, paused, cut off and slowed down under loads that check their results.
/// Each test writes a report to `target`.
@NullMarked
package io.massifdb.distribution.faults;

import org.jspecify.annotations.NullMarked;
