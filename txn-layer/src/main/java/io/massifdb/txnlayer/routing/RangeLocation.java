package io.massifdb.txnlayer.routing;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import org.jspecify.annotations.Nullable;

/// A range and its last known leaseholder. Both may be stale.
public record RangeLocation(RangeDescriptor descriptor, @Nullable NodeId leaseholder) {}
