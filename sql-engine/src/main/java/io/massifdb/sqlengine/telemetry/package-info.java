/** What leaves the node about single statements: their spans, and the log lines of slow ones. */
@NullMarked
package io.massifdb.sqlengine.telemetry;

import org.jspecify.annotations.NullMarked;
