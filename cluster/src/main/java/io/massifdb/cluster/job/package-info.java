/// Jobs: work that outlives its statement, which any node can continue and users can pause, resume
/// and cancel. [io.massifdb.cluster.job.Jobs] is the entry point.
@NullMarked
package io.massifdb.cluster.job;

import org.jspecify.annotations.NullMarked;
