/// Creates, alters and drops databases and their schemas.
@NullMarked
package io.massifdb.ddl.database;

import org.jspecify.annotations.NullMarked;
