package io.massifdb.sqlfrontend.compatibility;

import io.massifdb.sqlfrontend.protocol.MessageWriter;

/// Tells a client that something it sent has no effect.
///
/// @param subject what the client sent, such as `storage parameter "fillfactor"`
public record IgnoredNotice(Ignored kind, String subject) {
  public void send(MessageWriter writer) {
    writer.notice(
        kind.misleads() ? "WARNING" : "NOTICE",
        kind.misleads() ? "01000" : "00000",
        subject + " " + kind.predicate(),
        kind.reason());
  }
}
