/// The replicated state of a range, and the commands that change it. Every replica runs the same
/// [Command]s in log order through its [Applier]. Commands and state are stored data
/// (docs/internals/formats).
@NullMarked
package io.massifdb.rangestore.state;

import org.jspecify.annotations.NullMarked;
