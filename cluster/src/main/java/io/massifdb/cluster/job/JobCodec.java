package io.massifdb.cluster.job;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.massifdb.cluster.proto.JobProto.JobRecord;

/// Encodes and decodes a [Job].
final class JobCodec {
  private JobCodec() {}

  static byte[] encode(Job job) {
    return JobRecord.newBuilder()
        .setId(job.id())
        .setKind(job.kind().name())
        .setStatus(job.status().name())
        .setDescription(job.description())
        .setOwner(job.owner())
        .setTableId(job.target().tableId())
        .setIndexId(job.target().indexId())
        .setDueMillis(job.dueMillis())
        .setStartedMillis(job.startedMillis())
        .setNode(job.claim().node())
        .setEpoch(job.claim().epoch())
        .setClaimedUntilMillis(job.claim().untilMillis())
        .setFraction(job.progress().fraction())
        .setRows(job.progress().rows())
        .setBytes(job.progress().bytes())
        .setCommitted(job.committed())
        .setFinishedMillis(job.finishedMillis())
        .setErrorState(job.errorState())
        .setError(job.error())
        .setHint(job.outcome().hint())
        .setResult(ByteString.copyFrom(job.result()))
        .build()
        .toByteArray();
  }

  static Job decode(byte[] bytes) {
    try {
      JobRecord job = JobRecord.parseFrom(bytes);
      return new Job(
          job.getId(),
          JobKind.valueOf(job.getKind()),
          job.getDescription(),
          job.getOwner(),
          new Job.Target(job.getTableId(), job.getIndexId()),
          job.getDueMillis(),
          job.getStartedMillis(),
          JobStatus.valueOf(job.getStatus()),
          new Job.Claim(job.getNode(), job.getEpoch(), job.getClaimedUntilMillis()),
          new JobProgress(job.getFraction(), job.getRows(), job.getBytes()),
          job.getCommitted(),
          new Job.Outcome(
              job.getFinishedMillis(),
              job.getErrorState(),
              job.getError(),
              job.getHint(),
              job.getResult().toByteArray()));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("job record is damaged", e);
    }
  }
}
