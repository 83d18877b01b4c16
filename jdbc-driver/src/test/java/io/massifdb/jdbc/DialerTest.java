package io.massifdb.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.sql.DriverManager;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class DialerTest {
  @Test
  @Timeout(60)
  void aPoolerThatRefusesOptionsIsAskedAgainWithoutThem() throws Exception {
    try (ServerSocket pooler = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      FutureTask<List<String>> startups =
          new FutureTask<>(() ->
              List.of(
                  refuse(pooler, "08P01", "unsupported startup parameter: options"),
                  refuse(pooler, "3D000", "the second answer")));
      Thread.ofVirtual().start(startups);
      String url =
          "jdbc:massif://127.0.0.1:%d/x?sslmode=disable&massif.askFate=false"
              .formatted(pooler.getLocalPort());
      assertThatThrownBy(() -> DriverManager.getConnection(url))
          .hasMessageContaining("the second answer");
      assertThat(startups.get().getFirst()).contains("massif.report_nodes");
      assertThat(startups.get().getLast()).doesNotContain("options");
    }
  }

  /// Answers one start-up message with an error, and returns that message.
  private static String refuse(ServerSocket listener, String state, String message)
      throws IOException {
    try (Socket client = listener.accept()) {
      DataInputStream in = new DataInputStream(client.getInputStream());
      byte[] startup = in.readNBytes(in.readInt() - Integer.BYTES);
      byte[] fields = ("SFATAL\0C" + state + "\0M" + message + "\0\0").getBytes(UTF_8);
      DataOutputStream out = new DataOutputStream(client.getOutputStream());
      out.writeByte('E');
      out.writeInt(fields.length + Integer.BYTES);
      out.write(fields);
      return new String(startup, UTF_8);
    }
  }
}
