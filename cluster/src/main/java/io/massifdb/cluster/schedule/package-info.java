/// What starts jobs at set times: cron expressions ([Recurrence]), the loop that looks for due work
/// ([ScheduleRounds]), the threads that do it ([ScheduleThreads]), and the stored schedules of
/// tables whose rows expire ([TtlScheduleStore]).
@NullMarked
package io.massifdb.cluster.schedule;

import org.jspecify.annotations.NullMarked;
