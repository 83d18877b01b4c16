package io.massifdb.server.configuration;

import io.massifdb.kvapi.Locality;

/// The `host:port` addresses that a node advertises to peers and clients. Empty means the listening
/// address, and port 0 the listening port.
public record Advertised(String sql, String rpc, String http, Locality locality) {
  public static final Advertised AS_LISTENING = new Advertised("", "", "");

  public Advertised(String sql, String rpc, String http) {
    this(sql, rpc, http, Locality.NONE);
  }

  public Advertised in(Locality place) {
    return new Advertised(sql, rpc, http, place);
  }
}
