package io.massifdb.sqlengine.state.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.NodeId;
import io.massifdb.sqlengine.state.activity.LocalBackends;
import io.massifdb.systemcatalog.state.Progress;
import io.massifdb.systemcatalog.state.SystemState.SessionActivity;
import java.util.HexFormat;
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
  void framesAreThoseOfEarlierReleases() {
    assertThat(BackendCodec.encode(new BackendRequest.Activities())).isEqualTo(bytes("01"));
    assertThat(BackendCodec.encode(new BackendRequest.Question("ab", bytes("07"))))
        .isEqualTo(bytes("01 0002 6162 07"));
    assertThat(BackendCodec.encode(new BackendRequest.Cancel(7, -5)))
        .isEqualTo(bytes("02 00000007 01 fffffffb"));
    assertThat(BackendCodec.encode(new BackendRequest.Terminate(9, 16)))
        .isEqualTo(bytes("03 00000009 0000000000000010"));
    assertThat(BackendCodec.encodeAnswer(null)).isEqualTo(bytes("fffffffe"));
    assertThat(BackendCodec.encodeAnswer(bytes("07"))).isEqualTo(bytes("ffffffff 07"));
  }

  @Test
  void sessionsOfVersion15SayWhoIsConnected() {
    String number = "0000000000000009";
    String who = "00000003 0000000000000005 0001 63 0000 0003 3a3a31 00000007 0000000000000003";
    var session = new SessionActivity(3, 5, "c", "", "::1", 7, 3, null, null, "", "", null);
    assertThat(Version15Sessions.encode(List.of(session)))
        .isEqualTo(bytes("00000001" + who + "00".repeat(16) + "0000 0000 00"));

    String head = who + number + number + "0001 61 0002 6262";
    String copy = number + "01" + number + number;
    String build = number + number + "0001 61 0002 6262" + number + number;
    String all =
        String.join(head, "00000004", "01" + copy, "03" + copy + number, "02" + build, "00");
    assertThat(Version15Sessions.decode(bytes(all))).hasSize(4).containsOnly(session);
  }

  private static byte[] bytes(String hex) {
    return HexFormat.of().parseHex(hex.replace(" ", ""));
  }

  @Test
  void aStatementThatIsCutWithinACharacterIsStillSent() {
    var cut = new SessionActivity(1, 5, "a", "", null, 0, 3, null, null, "idle", "a\ud83d", null);
    assertThat(ActivityCodec.decode(ActivityCodec.encode(List.of(cut))).getFirst().query())
        .startsWith("a");
  }

  @Test
  void noRunningIdsDifferFromUnknownOnes() {
    assertThat(QuestionCodec.runningIds(QuestionCodec.runningIds(List.of()))).isEmpty();
    assertThat(QuestionCodec.runningIds(QuestionCodec.runningIds((List<Long>) null))).isNull();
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
    assertThat(ActivityCodec.decode(ActivityCodec.encode(sessions))).isEqualTo(sessions);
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
