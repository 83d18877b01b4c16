package io.massifdb.expression.call;

/// The two ends of a session's TCP connection, as the gateway sees them. Addresses are the text of
/// an `inet`.
public record ConnectionEnds(
    String clientAddress, int clientPort, String serverAddress, int serverPort) {}
