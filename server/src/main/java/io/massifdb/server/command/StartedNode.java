package io.massifdb.server.command;

import io.massifdb.server.configuration.NodeConfiguration;
import io.massifdb.server.process.NodeProcess;
import io.massifdb.server.security.encryption.StoreEncryption;

/// A node that listens, with the lock on its directory.
record StartedNode(NodeProcess process, DataDirectory directory) implements AutoCloseable {
  static StartedNode start(NodeConfiguration configuration) {
    // Taking the lock writes to the directory, which a refusal must leave as it is.
    StoreEncryption.check(configuration.data(), configuration.storeKey());
    DataDirectory directory = DataDirectory.lock(configuration.data());
    try {
      if (StoppedNode.hasPlan(configuration.data())) {
        throw new IllegalStateException(
            "a recovery of "
                + configuration.data()
                + " was cut short: run massif node recover again");
      }
      if (configuration.audit().bytesMax() > 0) {
        DataDirectory.requireWritable(
            "audit directory", configuration.audit().directoryFor(configuration.data()));
      }
      directory.markSingleNode(configuration.trust() && configuration.join().isEmpty());
      return new StartedNode(NodeProcess.start(configuration), directory);
    } catch (RuntimeException e) {
      directory.close();
      throw e;
    }
  }

  /// At SIGTERM.
  void shutDown() {
    process.shutDown();
    directory.close();
  }

  /// Restarts the node in this process, on the same ports.
  StartedNode restarted() {
    process.kill();
    return new StartedNode(process.restart(), directory);
  }

  @Override
  public void close() {
    process.close();
    directory.close();
  }
}
