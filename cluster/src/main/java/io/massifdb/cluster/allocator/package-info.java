/// Where replicas and leases should be. Read [io.massifdb.cluster.allocator.Allocation] first: the
/// decision is pure; [io.massifdb.cluster.allocator.Allocator] looks and acts.
@NullMarked
package io.massifdb.cluster.allocator;

import org.jspecify.annotations.NullMarked;
