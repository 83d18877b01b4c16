package io.massifdb.server;

/**
 * Where other nodes and clients are told to reach a node, each as {@code host:port}. Empty stands
 * for the listening address, and port 0 for the listening port.
 */
public record Advertised(String sql, String rpc, String http) {
  public static final Advertised AS_LISTENING = new Advertised("", "", "");
}
