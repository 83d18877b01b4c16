/// Six real nodes in three zones or regions, with delays between them.
@NullMarked
package io.massifdb.distribution.placement;

import org.jspecify.annotations.NullMarked;
