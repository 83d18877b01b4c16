package io.massifdb.sqlengine.transaction.context;

import io.massifdb.sqlengine.state.activity.RunningStatement;
import io.massifdb.sqlengine.state.activity.StatementProgress;
import io.massifdb.sqlengine.state.settings.Interruption;
import io.massifdb.sqlengine.state.settings.SessionSettings;
import io.massifdb.sqlengine.transaction.usage.SessionUsage;
import io.massifdb.sqlengine.transaction.user.SessionUser;

/// The user, database and settings under which a session's statements run.
///
/// @param interruption tells a running statement that it must stop
/// @param progress where the running statement reports its progress
public record SessionContext(
    long databaseId,
    SessionUser user,
    SessionSettings settings,
    SearchPath searchPath,
    Interruption interruption,
    StatementProgress progress,
    RunningStatement statement,
    SessionUsage usage) {}
