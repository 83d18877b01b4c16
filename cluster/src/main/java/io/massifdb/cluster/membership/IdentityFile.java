package io.massifdb.cluster.membership;

import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.seam.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The file `identity`: written when the node becomes a member; a [#GUARD] byte and a
/// ClusterReply.Identified.
public final class IdentityFile {
  private static final String NAME = "identity";

  /// No protobuf message begins with this byte. Format version 1 does not look at the file
  /// `format`, but it reads this one first, and stops when it cannot.
  private static final byte GUARD = 0;

  private final Disk disk;

  public IdentityFile(Disk disk) {
    this.disk = disk;
  }

  public Optional<Identity> read() {
    try {
      if (!disk.exists(NAME)) {
        return Optional.empty();
      }
      byte[] content = disk.read(NAME);
      byte[] message = Arrays.copyOfRange(content, isGuarded(content) ? 1 : 0, content.length);
      return Optional.ofNullable(identity(ClusterMessageCodec.decodeReply(message)));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the identity of this node", e);
    }
  }

  /// Rewrites a file of format version 1 so that a build of that version refuses the directory.
  public void upgrade() throws IOException {
    if (isOfVersionOne()) {
      read().ifPresent(this::write);
    }
  }

  boolean isOfVersionOne() throws IOException {
    return disk.exists(NAME) && !isGuarded(disk.read(NAME));
  }

  private static boolean isGuarded(byte[] content) {
    return content.length > 0 && content[0] == GUARD;
  }

  private static @Nullable Identity identity(ClusterReply content) {
    return content instanceof ClusterReply.Identified(var clusterId, var node, var founders, _)
        ? new Identity(clusterId, node.id(), founders)
        : null;
  }

  /// Durable when it returns.
  public void write(Identity identity) {
    NodeDescriptor self = new NodeDescriptor(identity.self(), "", "", "", "");
    List<NodeDescriptor> founders = identity.founders();
    byte[] bytes =
        ClusterMessageCodec.encode(
            new ClusterReply.Identified(identity.clusterId(), self, founders, false));
    try {
      String temporary = NAME + ".new";
      try (Disk.AppendFile file = disk.create(temporary, 0)) {
        file.write(0, ByteBuffer.allocate(1 + bytes.length).put(GUARD).put(bytes).flip());
        file.sync();
      }
      disk.rename(temporary, NAME);
      disk.syncDirectory("");
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the identity of this node", e);
    }
  }
}
