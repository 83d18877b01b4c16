package io.massifdb.expression.ignored;

/// Tells a client that something it sent has no effect.
///
/// @param subject what the client sent, such as `storage parameter "fillfactor"`
public record IgnoredNotice(Ignored kind, String subject) {}
