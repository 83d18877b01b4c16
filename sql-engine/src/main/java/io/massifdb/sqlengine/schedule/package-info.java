/**
 * Schedules of backups: their statements ({@link io.massifdb.sqlengine.schedule.ScheduleCommands}),
 * the loop that runs them ({@link io.massifdb.sqlengine.schedule.Schedules}) and retention.
 */
@NullMarked
package io.massifdb.sqlengine.schedule;

import org.jspecify.annotations.NullMarked;
