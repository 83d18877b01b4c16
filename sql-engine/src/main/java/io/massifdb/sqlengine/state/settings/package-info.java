/// Run-time settings with PostgreSQL's rules, and the timeouts that interrupt a statement.
@NullMarked
package io.massifdb.sqlengine.state.settings;

import org.jspecify.annotations.NullMarked;
