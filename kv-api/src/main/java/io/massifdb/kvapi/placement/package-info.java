/// Placement rules for ranges, expressed in keys and localities. Read [Placement] first.
@NullMarked
package io.massifdb.kvapi.placement;

import org.jspecify.annotations.NullMarked;
