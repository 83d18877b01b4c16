package io.massifdb.cluster.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.Timestamp;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LegacyIndexJobsTest {
  /// Older nodes compare and set whole records, so each byte counts.
  @ParameterizedTest
  @CsvSource({
    "RUNNING, '', RUNNING",
    "RUNNING, duplicates, REVERTING",
    "FAILED, duplicates, FAILED",
    "SUCCEEDED, the index was dropped meanwhile, SUCCEEDED"
  })
  void aRecordKeepsItsBytes(String stored, String error, JobStatus status) throws IOException {
    byte[] record = record(stored, error, -1);
    Job job = LegacyIndexJobs.decode(record);

    assertThat(job.status()).isEqualTo(status);
    assertThat(job.target()).isEqualTo(new Job.Target(100, 2));
    assertThat(job.claim()).isEqualTo(new Job.Claim(3, 3, 9_000));
    assertThat(LegacyIndexJobs.encode(job)).isEqualTo(record);
  }

  @Test
  void aFailureWithoutAMessageStillReverts() throws IOException {
    Job.Outcome failure = Job.Outcome.failure(new SqlException(new SqlState("P0001"), ""));
    Job job = LegacyIndexJobs.decode(record("RUNNING", "", -1)).with(JobStatus.REVERTING, failure);
    Job stored = LegacyIndexJobs.decode(LegacyIndexJobs.encode(job));

    assertThat(stored.status()).isEqualTo(JobStatus.REVERTING);
    assertThat(stored.error()).isEqualTo("P0001");
  }

  @Test
  void theKeyAtWhichAScanStoodIsSkipped() throws IOException {
    assertThat(LegacyIndexJobs.encode(LegacyIndexJobs.decode(record("RUNNING", "", 6))))
        .isEqualTo(record("RUNNING", "", -1));
  }

  /// Writes a record as format version 6 does.
  private static byte[] record(String status, String error, int keyLength) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeLong(7);
    out.writeUTF("CREATE_INDEX");
    out.writeUTF(status);
    out.writeLong(100);
    out.writeInt(2);
    out.writeUTF("CREATE INDEX ON t (v)");
    out.writeLong(5);
    out.writeInt(keyLength);
    out.write(new byte[Math.max(keyLength, 0)]);
    out.writeInt(3);
    out.writeLong(Timestamp.ofMillis(9_000).value());
    out.writeLong(1_000);
    out.writeLong(2_000);
    out.writeUTF(error);
    return bytes.toByteArray();
  }
}
