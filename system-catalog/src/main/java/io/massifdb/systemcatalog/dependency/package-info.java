/// Which objects of a database need which others, for DROP, `pg_depend` and RESTORE.
@NullMarked
package io.massifdb.systemcatalog.dependency;

import org.jspecify.annotations.NullMarked;
