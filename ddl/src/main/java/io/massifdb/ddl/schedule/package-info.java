/**
 * Schedules of backups as they are stored. Read {@link io.massifdb.ddl.schedule.Schedule} first;
 * {@code sql-engine} runs them.
 */
@NullMarked
package io.massifdb.ddl.schedule;

import org.jspecify.annotations.NullMarked;
