package io.massifdb.cluster.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.sqlengine.session.services.SqlServices;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/// What is left of a job in the store.
class JobStoreTest {
  @Test
  void aFormerOwnerIsFencedAndAnEndedJobIsForgottenInSteps() {
    try (EmbeddedCluster cluster = EmbeddedCluster.start(1, 0, 0, null)) {
      SqlServices services = cluster.nodes().getFirst().node().services();
      JobStore store = new JobStore(services.transactions(), services.catalog().entries());
      JobDefinition definition = new JobDefinition(7, JobKind.BACKUP, "d", "o", new byte[] {1});
      var _ = store.create(definition, new Job.Claim(9, 1, Long.MAX_VALUE));
      JobRun former = new JobRun(store, store.find(7).orElseThrow(), new AtomicLong());
      former.checkpoint(new byte[] {2}, _ -> JobProgress.NONE);

      assertThat(store.update(7, job -> job.with(new Job.Claim(8, 2, Long.MAX_VALUE)))).isPresent();
      assertThatThrownBy(() -> former.checkpoint(new byte[] {3}, _ -> JobProgress.NONE))
          .isInstanceOf(JobStoppedException.class);
      assertThatThrownBy(former::markCommitted).isInstanceOf(JobStoppedException.class);
      assertThat(store.checkpoints(7)).containsExactly(new byte[] {2});

      long now = store.nowMillis();
      assertThat(store.update(7, job -> job.with(JobStatus.SUCCEEDED, job.outcome().at(now))))
          .isPresent();
      assertThat(store.checkpoints(7)).isEmpty();
      assertThatThrownBy(() -> store.details(7)).isInstanceOf(JobStoppedException.class);

      store.forgetOld(now + Duration.ofDays(13).toMillis());
      assertThat(store.all()).hasSize(1);
      store.forgetOld(now + Duration.ofDays(15).toMillis());
      assertThat(store.all()).isEmpty();
      assertThat(store.lastSuccessMillis(JobKind.BACKUP)).contains(now);
    }
  }

  @Test
  void theProgressIsTheSumOfTheStoredCheckpoints() {
    try (EmbeddedCluster cluster = EmbeddedCluster.start(1, 0, 0, null)) {
      SqlServices services = cluster.nodes().getFirst().node().services();
      JobStore store = new JobStore(services.transactions(), services.catalog().entries());
      JobDefinition definition = new JobDefinition(7, JobKind.BACKUP, "d", "o", new byte[] {1});
      Job job = store.create(definition, new Job.Claim(9, 1, Long.MAX_VALUE));
      JobRun run = new JobRun(store, job, new AtomicLong());
      JobProgress later = new JobProgress(0.5, 10, 100);
      JobProgress earlier = new JobProgress(0.25, 1, 2);
      run.checkpoint(new byte[] {2}, stored -> stored.plus(later));
      run.checkpoint(new byte[] {3}, stored -> stored.plus(earlier));
      // This run repeats the first checkpoint, as a transaction does after an ambiguous commit.
      new JobRun(store, job, new AtomicLong())
          .checkpoint(new byte[] {2}, stored -> stored.plus(later));

      assertThat(store.checkpoints(7)).containsExactly(new byte[] {2}, new byte[] {3});
      assertThat(store.find(7).orElseThrow().progress()).isEqualTo(new JobProgress(0.5, 11, 102));
    }
  }
}
