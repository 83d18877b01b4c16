package io.massifdb.cluster.rpc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.version.VersionRange;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.server.process.NodeProcess;
import io.massifdb.sqltests.input.Fuzzer;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.CorruptedFrameException;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A damaged frame costs its connection at most.
final class FrameFuzzTest {
  private static final Frame GREETING =
      new Frame.Greeting("", 7, VersionRange.THIS_BUILD, VersionRange.THIS_BUILD.oldest());

  /// Beginnings that the codecs read on from: protobuf fields, and tags with counts.
  private static final List<String> PAYLOADS =
      List.of(
          "\010\001\022\004\010\001\020\001\032\002\010\001",
          "\012\006\012\004\010\001\020\001",
          "\0\0\0\0\1\0\0\0\1\0\0\0\0\0\0\0\1",
          "\1\0\0\0\1\0\0\0\1\0\0\0\0\0\0\0\1",
          "\2\1\1\1\1\1\1\1\1\1\1\1\1\1\1\1\1");

  private final Fuzzer fuzzer = new Fuzzer();

  @Test
  void aMutatedFrameIsDecodedOrCalledCorrupt() {
    byte[] payload = {1, 2, 3};
    List<Frame> valid =
        List.of(
            GREETING,
            new Frame.Call(5, Channel.KV, payload),
            new Frame.Send(Channel.RAFT, payload),
            new Frame.Reply(5, payload),
            new Frame.Failure(5, "no"));
    for (int i = fuzzer.cases(5000); i > 0; i--) {
      byte[] frame = FrameCodec.encode(fuzzer.pick(valid)).array();
      String mutant = fuzzer.bytes(new String(frame, 4, frame.length - 4, ISO_8859_1));
      try {
        var _ = FrameCodec.decode(Unpooled.wrappedBuffer(mutant.getBytes(ISO_8859_1)));
      } catch (CorruptedFrameException _) {
        // The one way to refuse a frame.
      } catch (RuntimeException e) {
        fuzzer.fault(e.toString(), mutant);
      }
    }
    fuzzer.assertNoFaults();
  }

  @Test
  void aNodeOutlivesUnreadablePayloadsOnEachChannel() throws IOException, SQLException {
    try (EmbeddedCluster cluster = EmbeddedCluster.start(1, 0, 0, null)) {
      NodeProcess node = cluster.nodes().getFirst();
      HostAndPort address = HostAndPort.parse(node.rpcAddress());
      for (Channel channel : Channel.values()) {
        for (int i = fuzzer.cases(10); i > 0; i--) {
          byte[] payload = fuzzer.bytes(fuzzer.pick(PAYLOADS)).getBytes(ISO_8859_1);
          deliver(
              address,
              fuzzer.below(2) == 0
                  ? new Frame.Call(1, channel, payload)
                  : new Frame.Send(channel, payload));
        }
      }
      String url = "jdbc:postgresql://127.0.0.1:" + cluster.sqlPort(0) + "/massif?socketTimeout=60";
      try (Connection connection = DriverManager.getConnection(url, "massif", "");
          Statement statement = connection.createStatement()) {
        statement.execute("CREATE TABLE alive (id int PRIMARY KEY)");
        assertThat(statement.executeUpdate("INSERT INTO alive VALUES (1)")).isOne();
      }
    }
  }

  private static void deliver(HostAndPort address, Frame frame) throws IOException {
    try (Socket socket = new Socket(address.host(), address.port())) {
      socket.setSoTimeout(60_000);
      socket.setTcpNoDelay(true);
      DataInputStream in = new DataInputStream(socket.getInputStream());
      socket.getOutputStream().write(FrameCodec.encode(GREETING).array());
      assertThat(FrameCodec.decode(Unpooled.wrappedBuffer(in.readNBytes(in.readInt()))))
          .isInstanceOf(Frame.Reply.class);
      socket.getOutputStream().write(FrameCodec.encode(frame).array());
      try {
        // The node ends the connection at a length above the limit, and not before the frame.
        socket.getOutputStream().write(ByteBuffer.allocate(4).putInt(Integer.MAX_VALUE).array());
        var _ = in.readAllBytes();
      } catch (SocketException _) {
        // It has ended the connection at the frame already.
      }
    }
  }
}
