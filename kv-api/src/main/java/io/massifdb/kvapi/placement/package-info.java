/**
 * What SQL asks of the placement of ranges, in the terms of keys and localities. Read {@link
 * io.massifdb.kvapi.placement.Placement} first.
 */
@NullMarked
package io.massifdb.kvapi.placement;

import org.jspecify.annotations.NullMarked;
