/// The tables of `massif_internal` about nodes, ranges, placement and cluster settings.
@NullMarked
package io.massifdb.systemcatalog.cluster;

import org.jspecify.annotations.NullMarked;
