/// Large tables and heavy load on real nodes. The simulation cannot show these, because processor
/// time and memory cost almost nothing there.
@NullMarked
package io.massifdb.distribution.scale;

import org.jspecify.annotations.NullMarked;
