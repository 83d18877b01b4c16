/// Table inheritance: INHERITS, INHERIT and NO INHERIT, and ALTER TABLE on tables that have parents
/// or children (ADR 0175).
@NullMarked
package io.massifdb.ddl.inheritance;

import org.jspecify.annotations.NullMarked;
