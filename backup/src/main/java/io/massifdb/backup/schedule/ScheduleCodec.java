package io.massifdb.backup.schedule;

import com.google.protobuf.InvalidProtocolBufferException;
import io.massifdb.backup.manifest.BackupScope;
import io.massifdb.backup.proto.ScheduleProto.ScheduleRecord;
import java.time.Duration;
import java.util.Optional;

/// Encodes and decodes a [Schedule].
final class ScheduleCodec {
  private ScheduleCodec() {}

  static byte[] encode(Schedule schedule) {
    Schedule.Task task = schedule.task();
    Schedule.Timing timing = schedule.timing();
    ScheduleRecord.Builder record =
        ScheduleRecord.newBuilder()
            .setId(schedule.id())
            .setName(schedule.name())
            .setOwner(schedule.owner())
            .setCreatedMillis(schedule.createdMillis())
            .setCommand(schedule.command())
            .setScopeKind(task.scope().kind().name())
            .addAllScopeIds(task.scope().ids())
            .setUri(task.uri())
            .setRevisions(task.revisions())
            .setRecurring(timing.recurring())
            .setRetentionMillis(timing.retention() == null ? 0 : timing.retention().toMillis());
    Optional.ofNullable(task.passphrase()).ifPresent(record::setPassphrase);
    Optional.ofNullable(timing.full()).ifPresent(record::setFullRecurring);
    encode(schedule.state(), record);
    return record.build().toByteArray();
  }

  private static void encode(ScheduleState state, ScheduleRecord.Builder record) {
    record
        .setPaused(state.paused())
        .setNextRunMillis(state.nextRunMillis())
        .setNextFullMillis(state.nextFullMillis())
        .setSuccessMillis(state.successMillis())
        .setCleanupError(state.cleanupError());
    Optional.ofNullable(state.chain()).ifPresent(record::setChain);
    ScheduleState.Run run = state.running();
    if (run != null) {
      record
          .getRunningBuilder()
          .setJobId(run.jobId())
          .setChain(run.chain())
          .setBackup(run.backup());
    }
    ScheduleState.Result last = state.last();
    if (last != null) {
      record
          .getLastBuilder()
          .setMillis(last.millis())
          .setJobId(last.jobId())
          .setStatus(last.status())
          .setError(last.error());
    }
  }

  static Schedule decode(byte[] bytes) {
    ScheduleRecord record;
    try {
      record = ScheduleRecord.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("schedule record is damaged", e);
    }
    return new Schedule(
        record.getId(),
        record.getName(),
        record.getOwner(),
        record.getCreatedMillis(),
        record.getCommand(),
        new Schedule.Task(
            new BackupScope(
                BackupScope.Kind.valueOf(record.getScopeKind()), record.getScopeIdsList()),
            record.getUri(),
            record.hasPassphrase() ? record.getPassphrase() : null,
            record.getRevisions()),
        new Schedule.Timing(
            record.getRecurring(),
            record.hasFullRecurring() ? record.getFullRecurring() : null,
            record.getRetentionMillis() == 0
                ? null
                : Duration.ofMillis(record.getRetentionMillis())),
        state(record));
  }

  private static ScheduleState state(ScheduleRecord record) {
    ScheduleRecord.Run run = record.getRunning();
    ScheduleRecord.Result last = record.getLast();
    return new ScheduleState(
        record.getPaused(),
        record.getNextRunMillis(),
        record.getNextFullMillis(),
        record.hasChain() ? record.getChain() : null,
        record.hasRunning()
            ? new ScheduleState.Run(run.getJobId(), run.getChain(), run.getBackup())
            : null,
        record.hasLast()
            ? new ScheduleState.Result(
                last.getMillis(), last.getJobId(), last.getStatus(), last.getError())
            : null,
        record.getSuccessMillis(),
        record.getCleanupError());
  }
}
