package io.massifdb.sqlengine.session;

import io.massifdb.sqlengine.backend.StatementProgress;
import io.massifdb.sqlengine.settings.SearchPath;
import io.massifdb.sqlengine.settings.SessionSettings;
import io.massifdb.sqlengine.usage.SessionUsage;

/**
 * Who runs a session's statements, in which database and under which settings.
 *
 * @param interruption tells a running statement that it must stop
 * @param progress where the running statement reports how far it has come
 */
public record SessionContext(
    long databaseId,
    SessionUser user,
    SessionSettings settings,
    SearchPath searchPath,
    Interruption interruption,
    StatementProgress progress,
    RunningStatement statement,
    SessionUsage usage) {}
