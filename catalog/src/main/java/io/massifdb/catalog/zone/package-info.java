/// Zone configurations: what users ask of the placement of a table, a database or the cluster, and
/// how it is inherited ([io.massifdb.catalog.zone.Zones]).
@NullMarked
package io.massifdb.catalog.zone;

import org.jspecify.annotations.NullMarked;
