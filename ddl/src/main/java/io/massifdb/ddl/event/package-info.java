/// What event triggers learn about a DDL statement. It is read from the difference between the
/// catalogs before and after the statement. Start with [DdlStep].
@NullMarked
package io.massifdb.ddl.event;

import org.jspecify.annotations.NullMarked;
