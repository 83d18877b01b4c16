/// Moves a database from one version of ICU to another.
@NullMarked
package io.massifdb.ddl.collation;

import org.jspecify.annotations.NullMarked;
