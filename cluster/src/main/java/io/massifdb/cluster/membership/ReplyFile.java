package io.massifdb.cluster.membership;

import io.massifdb.kvapi.seam.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// A file that holds one encoded [ClusterReply] and is replaced as a whole.
record ReplyFile(Disk disk, String name) {
  /// Returns null if the file does not exist.
  @Nullable ClusterReply read() throws IOException {
    return disk.exists(name) ? ClusterMessageCodec.decodeReply(disk.read(name)) : null;
  }

  /// Durable when it returns.
  void write(ClusterReply content) throws IOException {
    byte[] bytes = ClusterMessageCodec.encode(content);
    String temporary = name + ".new";
    try (Disk.AppendFile file = disk.create(temporary, 0)) {
      file.write(0, ByteBuffer.wrap(bytes));
      file.truncate(bytes.length);
      file.sync();
    }
    disk.rename(temporary, name);
    disk.syncDirectory("");
  }
}
