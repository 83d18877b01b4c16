/// CREATE, ALTER, DROP, COMMENT and GRANT for functions, procedures and aggregates.
@NullMarked
package io.massifdb.ddl.routine;

import org.jspecify.annotations.NullMarked;
