/// Runs statements on a server and compares the outcomes of two servers.
@NullMarked
package io.massifdb.fuzzer.compare;

import org.jspecify.annotations.NullMarked;
