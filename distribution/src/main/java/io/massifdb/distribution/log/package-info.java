/// Logback as the log of the launcher's commands. It lies in this module, which no application
/// depends on, so that an application that embeds the database keeps its own logging (ADR 0148).
@NullMarked
package io.massifdb.distribution.log;

import org.jspecify.annotations.NullMarked;
