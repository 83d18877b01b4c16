package io.massifdb.sqlengine.state.peers;

import static io.massifdb.sqlengine.state.peers.Wire.bytes;
import static io.massifdb.sqlengine.state.peers.Wire.read;
import static io.massifdb.sqlengine.state.peers.Wire.readOptional;
import static io.massifdb.sqlengine.state.peers.Wire.writeOptional;

import io.massifdb.systemcatalog.state.Progress;
import io.massifdb.systemcatalog.state.SystemState.SessionActivity;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Encodes the messages of channel BACKENDS.
///
/// - Request 1 lists sessions. The reply is a count and the sessions.
/// - Request 2 cancels (process id, flag, secret key) and request 3 terminates (process id, longest
///   wait in ms). The reply is one byte: whether the session existed.
/// - A question is 1, topic, content. The reply is -1 and content, or -2 for an unknown topic.
public final class BackendCodec {
  private static final int ACTIVITIES = 1;
  private static final int CANCEL = 2;
  private static final int TERMINATE = 3;

  private static final int ANSWERED = -1;
  private static final int UNKNOWN_TOPIC = -2;
  private static final int NO_PROGRESS = 0;
  private static final int COPY = 1;
  private static final int INDEX_BUILD = 2;
  private static final int COPY_WITH_SKIPPED = 3;
  private static final int COPY_WITH_EXCLUDED = 4;

  private BackendCodec() {}

  public static byte[] encode(BackendRequest request) {
    return bytes(out -> {
      switch (request) {
        case BackendRequest.Activities _ -> out.writeByte(ACTIVITIES);
        case BackendRequest.Question(String topic, byte[] content) -> {
          out.writeByte(ACTIVITIES);
          out.writeUTF(topic);
          out.write(content);
        }
        case BackendRequest.Cancel(int processId, Integer secretKey) -> {
          out.writeByte(CANCEL);
          out.writeInt(processId);
          out.writeBoolean(secretKey != null);
          out.writeInt(secretKey == null ? 0 : secretKey);
        }
        case BackendRequest.Terminate(int processId, long waitMillis) -> {
          out.writeByte(TERMINATE);
          out.writeInt(processId);
          out.writeLong(waitMillis);
        }
      }
    });
  }

  public static BackendRequest decodeRequest(byte[] bytes) {
    return read(
        bytes,
        in -> {
          int kind = in.readByte();
          return switch (kind) {
            case ACTIVITIES ->
                in.available() == 0
                    ? new BackendRequest.Activities()
                    : new BackendRequest.Question(in.readUTF(), in.readAllBytes());
            case CANCEL -> {
              int processId = in.readInt();
              boolean keyed = in.readBoolean();
              int key = in.readInt();
              yield new BackendRequest.Cancel(processId, keyed ? (Integer) key : null);
            }
            case TERMINATE -> new BackendRequest.Terminate(in.readInt(), in.readLong());
            default -> throw new IOException("no request of kind " + kind);
          };
        });
  }

  /// `content` is null when the topic is unknown.
  static byte[] encodeAnswer(byte @Nullable [] content) {
    return bytes(out -> {
      out.writeInt(content == null ? UNKNOWN_TOPIC : ANSWERED);
      if (content != null) {
        out.write(content);
      }
    });
  }

  /// Returns null if the node does not know the topic.
  static byte @Nullable [] decodeAnswer(byte[] bytes) {
    return ByteBuffer.wrap(bytes).getInt() == ANSWERED
        ? Arrays.copyOfRange(bytes, Integer.BYTES, bytes.length)
        : null;
  }

  public static byte[] encode(boolean done) {
    return bytes(out -> out.writeBoolean(done));
  }

  public static boolean decodeDone(byte[] bytes) {
    return read(bytes, DataInputStream::readBoolean);
  }

  public static byte[] encode(List<SessionActivity> sessions) {
    return bytes(out -> {
      out.writeInt(sessions.size());
      for (SessionActivity session : sessions) {
        write(session, out);
      }
    });
  }

  public static List<SessionActivity> decodeActivities(byte[] bytes) {
    return read(
        bytes,
        in -> {
          int count = in.readInt();
          List<SessionActivity> sessions = new ArrayList<>();
          for (int i = 0; i < count; i++) {
            sessions.add(readActivity(in));
          }
          return sessions;
        });
  }

  public static void write(SessionActivity session, DataOutputStream out) throws IOException {
    out.writeInt(session.processId());
    out.writeLong(session.databaseId());
    out.writeUTF(session.user());
    out.writeUTF(session.applicationName());
    String address = session.clientAddress();
    out.writeUTF(address == null ? "" : address);
    out.writeInt(session.clientPort());
    out.writeLong(session.startedMicros());
    writeOptional(session.transactionStartedMicros(), out);
    writeOptional(session.queryStartedMicros(), out);
    out.writeUTF(session.state());
    out.writeUTF(session.query());
    write(session.progress(), out);
  }

  public static SessionActivity readActivity(DataInputStream in) throws IOException {
    int processId = in.readInt();
    long databaseId = in.readLong();
    String user = in.readUTF();
    String application = in.readUTF();
    String address = in.readUTF();
    return new SessionActivity(
        processId,
        databaseId,
        user,
        application,
        address.isEmpty() ? null : address,
        in.readInt(),
        in.readLong(),
        readOptional(in),
        readOptional(in),
        in.readUTF(),
        in.readUTF(),
        readProgress(in));
  }

  private static void write(@Nullable Progress progress, DataOutputStream out) throws IOException {
    switch (progress) {
      case null -> out.writeByte(NO_PROGRESS);
      case Progress.Copy copy -> {
        int kind =
            copy.excluded() != 0
                ? COPY_WITH_EXCLUDED
                : copy.skipped() != 0 ? COPY_WITH_SKIPPED : COPY;
        out.writeByte(kind);
        writeOptional(copy.tableId(), out);
        out.writeBoolean(copy.from());
        out.writeLong(copy.bytes());
        out.writeLong(copy.tuples());
        if (kind != COPY) {
          out.writeLong(copy.skipped());
        }
        if (kind == COPY_WITH_EXCLUDED) {
          out.writeLong(copy.excluded());
        }
      }
      case Progress.IndexBuild build -> {
        out.writeByte(INDEX_BUILD);
        out.writeLong(build.tableId());
        out.writeLong(build.indexOid());
        out.writeUTF(build.command().name());
        out.writeUTF(build.phase().name());
        writeOptional(build.tuplesTotal(), out);
        out.writeLong(build.tuplesDone());
      }
    }
  }

  private static @Nullable Progress readProgress(DataInputStream in) throws IOException {
    int kind = in.readByte();
    return switch (kind) {
      case NO_PROGRESS -> null;
      case COPY, COPY_WITH_SKIPPED, COPY_WITH_EXCLUDED ->
          new Progress.Copy(
              readOptional(in),
              in.readBoolean(),
              in.readLong(),
              in.readLong(),
              kind == COPY ? 0 : in.readLong(),
              kind == COPY_WITH_EXCLUDED ? in.readLong() : 0);
      case INDEX_BUILD ->
          new Progress.IndexBuild(
              in.readLong(),
              in.readLong(),
              Progress.IndexCommand.valueOf(in.readUTF()),
              Progress.IndexPhase.valueOf(in.readUTF()),
              readOptional(in),
              in.readLong());
      default -> throw new IOException("no progress of kind " + kind);
    };
  }
}
