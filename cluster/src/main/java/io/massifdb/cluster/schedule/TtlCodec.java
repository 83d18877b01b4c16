package io.massifdb.cluster.schedule;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.massifdb.cluster.job.JobStatus;
import io.massifdb.cluster.proto.JobProto.TtlCheckpoint;
import io.massifdb.cluster.proto.JobProto.TtlScheduleRecord;
import io.massifdb.kvapi.Key;
import java.util.Optional;

/// Encodes and decodes a [TtlSchedule] and a [TtlPosition].
public final class TtlCodec {
  private TtlCodec() {}

  static byte[] encode(TtlSchedule schedule) {
    TtlScheduleRecord.Builder message =
        TtlScheduleRecord.newBuilder()
            .setTableId(schedule.tableId())
            .setCron(schedule.cron())
            .setNextRunMillis(schedule.nextRunMillis())
            .setDueMillis(schedule.dueMillis())
            .setJobId(schedule.jobId());
    TtlSchedule.Result last = schedule.last();
    if (last != null) {
      TtlScheduleRecord.Result.Builder result =
          message
              .getLastBuilder()
              .setJobId(last.jobId())
              .setStatus(last.status().name())
              .setFinishedMillis(last.finishedMillis())
              .setRowsDeleted(last.rowsDeleted())
              .setError(last.error());
      Optional.ofNullable(last.rowsLeft()).ifPresent(result::setRowsLeft);
    }
    return message.build().toByteArray();
  }

  static TtlSchedule schedule(byte[] bytes) {
    try {
      TtlScheduleRecord stored = TtlScheduleRecord.parseFrom(bytes);
      TtlScheduleRecord.Result last = stored.getLast();
      return new TtlSchedule(
          stored.getTableId(),
          stored.getCron(),
          stored.getNextRunMillis(),
          stored.getDueMillis(),
          stored.getJobId(),
          stored.hasLast()
              ? new TtlSchedule.Result(
                  last.getJobId(),
                  JobStatus.valueOf(last.getStatus()),
                  last.getFinishedMillis(),
                  last.getRowsDeleted(),
                  last.hasRowsLeft() ? (Long) last.getRowsLeft() : null,
                  last.getError())
              : null);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("the schedule of a TTL is damaged", e);
    }
  }

  public static byte[] encode(TtlPosition position) {
    Key key = position.lastKey();
    return TtlCheckpoint.newBuilder()
        .setLeafId(position.leafId())
        .setLastKey(key == null ? ByteString.EMPTY : ByteString.copyFrom(key.bytes()))
        .setRowsFailed(position.failed())
        .setRowsLocked(position.locked())
        .setErrorState(position.errorState())
        .setError(position.error())
        .build()
        .toByteArray();
  }

  public static TtlPosition position(byte[] bytes) {
    try {
      TtlCheckpoint stored = TtlCheckpoint.parseFrom(bytes);
      return new TtlPosition(
          stored.getLeafId(),
          stored.getLastKey().isEmpty() ? null : new Key(stored.getLastKey().toByteArray()),
          stored.getRowsFailed(),
          stored.getRowsLocked(),
          stored.getErrorState(),
          stored.getError());
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("the checkpoint of a TTL job is damaged", e);
    }
  }
}
