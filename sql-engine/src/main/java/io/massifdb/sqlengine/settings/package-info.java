/** Run-time settings with PostgreSQL's rules, SET and SHOW, the search path, and timeouts. */
@NullMarked
package io.massifdb.sqlengine.settings;

import org.jspecify.annotations.NullMarked;
