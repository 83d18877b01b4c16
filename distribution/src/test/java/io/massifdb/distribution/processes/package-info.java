/// Tests of the packaged product: its launcher, its commands, and nodes as processes of their own.
/// They take minutes and need the package, so only `mvn verify -Dmassif.processes` runs them.
@NullMarked
package io.massifdb.distribution.processes;

import org.jspecify.annotations.NullMarked;
