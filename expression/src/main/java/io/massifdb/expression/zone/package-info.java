/// Time zones as PostgreSQL knows them: regions of the JDK's time zone database, POSIX
/// specifications, fixed offsets and abbreviations. Start at [Zone].
///
/// Depends on the JDK alone.
@NullMarked
package io.massifdb.expression.zone;

import org.jspecify.annotations.NullMarked;
