package io.massifdb.server.console;

import io.massifdb.server.rpc.FileLimit;

/**
 * Bounds the sockets of the JDK's HTTP server. It takes its limits from system properties, once per
 * process, so only a process that belongs to a node may set them.
 */
public final class HttpLimits {
  private static final int REQUEST_SECONDS = 3;
  private static final int SWEEP_MILLIS = 500;

  private HttpLimits() {}

  /** Must precede the first {@link Console}. A property that the operator has set stays. */
  public static void applyToProcess() {
    int sockets = FileLimit.OF_PROCESS.http();
    setDefault("jdk.httpserver.maxConnections", sockets);
    setDefault("sun.net.httpserver.maxIdleConnections", sockets / 2);
    // It also closes a new socket that sends nothing.
    setDefault("sun.net.httpserver.maxReqTime", REQUEST_SECONDS);
    setDefault("sun.net.httpserver.clockTick", SWEEP_MILLIS);
  }

  private static void setDefault(String name, int value) {
    System.getProperties().putIfAbsent(name, String.valueOf(value));
  }
}
