package io.massifdb.cluster.membership;

import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/// The file `cluster`: a ClusterReply.Joined, written whenever the node learns something.
public final class KnownClusterFile {
  private final ReplyFile file;

  public KnownClusterFile(Disk disk) {
    this.file = new ReplyFile(disk, "cluster");
  }

  public KnownCluster read() {
    try {
      return file.read() instanceof ClusterReply.Joined found
          ? found.known()
          : KnownCluster.NOTHING;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read what is known of the cluster", e);
    }
  }

  /// Durable when it returns.
  public void write(KnownCluster known) {
    NodeDescriptor nobody = new NodeDescriptor(new NodeId(0), "", "", "", "");
    try {
      file.write(new ClusterReply.Joined("", nobody, List.of(), known));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write what is known of the cluster", e);
    }
  }
}
