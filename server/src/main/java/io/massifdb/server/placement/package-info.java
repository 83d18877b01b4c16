/// Connects the catalog's zone configurations with the allocator, the store, the views and the
/// metrics.
@NullMarked
package io.massifdb.server.placement;

import org.jspecify.annotations.NullMarked;
