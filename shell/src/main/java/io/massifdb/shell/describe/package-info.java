/// The commands that list and describe objects by queries on pg_catalog.
@NullMarked
package io.massifdb.shell.describe;

import org.jspecify.annotations.NullMarked;
