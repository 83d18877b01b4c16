/// What MassifDB adds to a logging library: the levels of `--log-level`, lines of text or JSON, and
/// the recent entries without user data. The launcher's commands connect these to Logback, in the
/// module `distribution`. An application that embeds the database has its own binding of SLF4J.
@NullMarked
package io.massifdb.server.log;

import org.jspecify.annotations.NullMarked;
