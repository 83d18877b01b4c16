package io.massifdb.server.console;

import java.net.InetSocketAddress;

/** An HTTP request. A header that is absent is empty. */
record Request(
    String method,
    String path,
    String host,
    String authorization,
    boolean encrypted,
    InetSocketAddress client) {
  /** Leaves out the credentials. */
  @Override
  public String toString() {
    return method + " " + path;
  }
}
