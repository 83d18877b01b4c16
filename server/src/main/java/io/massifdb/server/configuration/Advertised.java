package io.massifdb.server.configuration;

import io.massifdb.kvapi.Locality;

/**
 * Where other nodes and clients are told to reach a node, each as {@code host:port}. Empty stands
 * for the listening address, and port 0 for the listening port.
 *
 * @param locality where the node stands
 */
public record Advertised(String sql, String rpc, String http, Locality locality) {
  public static final Advertised AS_LISTENING = new Advertised("", "", "");

  public Advertised(String sql, String rpc, String http) {
    this(sql, rpc, http, Locality.NONE);
  }

  public Advertised in(Locality place) {
    return new Advertised(sql, rpc, http, place);
  }
}
