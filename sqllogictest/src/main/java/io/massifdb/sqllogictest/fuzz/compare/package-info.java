/// Runs statements on a server and compares the outcomes of two servers.
@NullMarked
package io.massifdb.sqllogictest.fuzz.compare;

import org.jspecify.annotations.NullMarked;
