/// The log of a process that the launcher has started: levels, lines of text or JSON on standard
/// error, and the recent entries without user data. An application that embeds the database has its
/// own binding of SLF4J instead.
@NullMarked
package io.massifdb.server.log;

import org.jspecify.annotations.NullMarked;
