/**
 * Work that outlives its statement: resumable {@link io.massifdb.cluster.job.Jobs}, schema changes,
 * and the removal of dropped data.
 */
@NullMarked
package io.massifdb.ddl.job;

import org.jspecify.annotations.NullMarked;
