/// The console in a headless browser, and an operator's drills answered from it and from SQL.
@NullMarked
package io.massifdb.distribution.console;

import org.jspecify.annotations.NullMarked;
