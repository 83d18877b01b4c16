package io.massifdb.sqlengine.state.notification;

/// One NOTIFY message.
///
/// @param processId the process id of the session that sent it
public record Notification(int processId, String channel, String payload) {}
