package io.massifdb.sqlengine.state.notification;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/// The notifications of one transaction, in order. The encoding is database (8 bytes), process id
/// (4), count (4), then each channel and payload preceded by its length (4).
record NotificationBatch(long databaseId, List<Notification> notifications) {
  NotificationBatch {
    notifications = List.copyOf(notifications);
  }

  byte[] encode() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeLong(databaseId);
      out.writeInt(notifications.isEmpty() ? 0 : notifications.getFirst().processId());
      out.writeInt(notifications.size());
      for (Notification notification : notifications) {
        write(out, notification.channel());
        write(out, notification.payload());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private static void write(DataOutputStream out, String text) throws IOException {
    byte[] utf8 = text.getBytes(UTF_8);
    out.writeInt(utf8.length);
    out.write(utf8);
  }

  static NotificationBatch decode(byte[] bytes) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      long databaseId = in.readLong();
      int processId = in.readInt();
      int count = in.readInt();
      List<Notification> notifications = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        notifications.add(new Notification(processId, read(in), read(in)));
      }
      return new NotificationBatch(databaseId, notifications);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String read(DataInputStream in) throws IOException {
    return new String(in.readNBytes(in.readInt()), UTF_8);
  }
}
