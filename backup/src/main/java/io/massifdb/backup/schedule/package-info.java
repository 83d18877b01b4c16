/// Schedules of backups: their records ([Schedule]), their statements ([ScheduleCommands]), the
/// round that advances them ([Schedules]), and retention.
@NullMarked
package io.massifdb.backup.schedule;

import org.jspecify.annotations.NullMarked;
