/**
 * Where replicas and leases should be. Read {@link io.massifdb.cluster.allocator.Allocation} first:
 * the decision is pure; {@link io.massifdb.cluster.allocator.Allocator} looks and acts.
 */
@NullMarked
package io.massifdb.cluster.allocator;

import org.jspecify.annotations.NullMarked;
