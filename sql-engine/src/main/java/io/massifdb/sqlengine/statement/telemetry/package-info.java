/// Reports single statements to the outside: as spans, and as log lines if they are slow.
@NullMarked
package io.massifdb.sqlengine.statement.telemetry;

import org.jspecify.annotations.NullMarked;
