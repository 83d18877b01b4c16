/// What a replica keeps only while it holds the lease: the timestamp cache, the closed timestamp,
/// and when it last heard of each coordinator. All of it belongs to a [Tenure] and ends with it.
@NullMarked
package io.massifdb.rangestore.lease;

import org.jspecify.annotations.NullMarked;
