package io.massifdb.sqlengine.state.peers;

import io.massifdb.kvapi.codec.MalformedMessageException;
import io.massifdb.systemcatalog.state.SystemState.SessionActivity;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// The list of sessions that is exchanged with nodes of 0.3.0 during a rolling upgrade. Signals
/// check a session's role in it, and DROP DATABASE finds the database's users. It says who is
/// connected, and leaves out what they are doing.
public final class Version15Sessions {
  private Version15Sessions() {}

  public static byte[] encode(List<SessionActivity> sessions) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeInt(sessions.size());
      for (SessionActivity session : sessions) {
        out.writeInt(session.processId());
        out.writeLong(session.databaseId());
        out.writeUTF(session.user());
        out.writeUTF(session.applicationName());
        out.writeUTF(session.clientAddress() == null ? "" : session.clientAddress());
        out.writeInt(session.clientPort());
        out.writeLong(session.startedMicros());
        out.write(new byte[21]); // two times, an empty state and query, and no progress
      }
    } catch (IOException e) {
      throw new AssertionError("an array cannot fail", e);
    }
    return bytes.toByteArray();
  }

  public static List<SessionActivity> decode(byte[] bytes) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      List<SessionActivity> sessions = new ArrayList<>();
      for (int left = in.readInt(); left > 0; left--) {
        sessions.add(read(in));
      }
      return sessions;
    } catch (IOException e) {
      throw new MalformedMessageException("the sessions of an older node are malformed", e);
    }
  }

  private static SessionActivity read(DataInputStream in) throws IOException {
    int pid = in.readInt();
    long database = in.readLong();
    String user = in.readUTF();
    String application = in.readUTF();
    String text = in.readUTF();
    String address = text.isEmpty() ? null : text;
    int port = in.readInt();
    long started = in.readLong();
    skip(in, 16, 2);
    switch (in.readByte()) {
      case 0 -> {}
      case 1 -> skip(in, 25, 0); // a COPY
      case 3 -> skip(in, 33, 0); // a COPY that has skipped rows
      case 2 -> { // an index build
        skip(in, 16, 2);
        skip(in, 16, 0);
      }
      default -> throw new IOException("an unknown kind of progress");
    }
    return new SessionActivity(
        pid, database, user, application, address, port, started, null, null, "", "", null);
  }

  private static void skip(DataInputStream in, int bytes, int texts) throws IOException {
    in.skipNBytes(bytes);
    for (int i = 0; i < texts; i++) {
      in.skipNBytes(in.readUnsignedShort());
    }
  }
}
