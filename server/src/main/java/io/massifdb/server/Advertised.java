package io.massifdb.server;

/**
 * Where other nodes and clients are told to reach a node, each as {@code host:port}. Empty stands
 * for the listening address, and port 0 for the listening port.
 *
 * @param zone where the node stands, for clients that prefer their own; empty for none
 */
public record Advertised(String sql, String rpc, String http, String zone) {
  public static final Advertised AS_LISTENING = new Advertised("", "", "");

  public Advertised {
    if (!zone.matches("[A-Za-z0-9_.-]{0,63}")) {
      throw new IllegalArgumentException(
          "--zone takes up to 63 letters, digits, '-', '_' and '.', not \"" + zone + "\"");
    }
  }

  public Advertised(String sql, String rpc, String http) {
    this(sql, rpc, http, "");
  }

  public Advertised inZone(String name) {
    return new Advertised(sql, rpc, http, name);
  }
}
