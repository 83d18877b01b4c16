package io.massifdb.sqlengine.state.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.NodeId;
import io.massifdb.sqlengine.state.activity.LocalBackends;
import io.massifdb.systemcatalog.state.Progress;
import io.massifdb.systemcatalog.state.SystemState.SessionActivity;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackendCodecTest {
  @Test
  void requestsComeBack() {
    for (BackendRequest request :
        List.of(
            new BackendRequest.Activities(),
            new BackendRequest.Cancel(7, null),
            new BackendRequest.Cancel(7, -5),
            new BackendRequest.Terminate(9, 1234))) {
      assertThat(BackendCodec.decodeRequest(BackendCodec.encode(request))).isEqualTo(request);
    }
  }

  @Test
  void sessionsComeBack() {
    List<SessionActivity> sessions =
        List.of(
            new SessionActivity(1, 5, "a", "", null, 0, 3, null, null, "idle", "", null),
            new SessionActivity(
                2, 5, "b", "psql", "::1", 9, 3, 4L, 5L, "active", "SELECT 'é'", null),
            working(new Progress.Copy(null, false, 10, 2, 0, 0)),
            working(new Progress.Copy(7L, true, 10, 2, 3, 0)),
            working(new Progress.Copy(7L, true, 10, 2, 0, 4)),
            working(
                new Progress.IndexBuild(
                    7L, 8, Progress.IndexCommand.REINDEX, Progress.IndexPhase.LOADING, 9L, 4)));
    assertThat(BackendCodec.decodeActivities(BackendCodec.encode(sessions))).isEqualTo(sessions);
  }

  @Test
  void anAnswerSaysWhetherTheNodeKnowsTheTopic() {
    assertThat(BackendCodec.decodeAnswer(BackendCodec.encodeAnswer(null))).isNull();
    assertThat(BackendCodec.decodeAnswer(BackendCodec.encodeAnswer(new byte[] {7})))
        .containsExactly(7);
  }

  private static SessionActivity working(Progress progress) {
    return new SessionActivity(3, 5, "c", "", null, 0, 3, 4L, 5L, "active", "", progress);
  }

  @Test
  void processIdsTellTheNode() {
    int id = new LocalBackends(new NodeId(3)).newProcessId();
    assertThat(LocalBackends.belongsToNode(new NodeId(3), id)).isTrue();
    assertThat(LocalBackends.belongsToNode(new NodeId(2), id)).isFalse();
    assertThat(new LocalBackends(new NodeId(2047)).newProcessId()).isPositive();
  }
}
