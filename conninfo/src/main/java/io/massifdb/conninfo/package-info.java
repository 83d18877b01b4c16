/// The syntax of libpq's connection strings, for the shell, the importer and subscriptions. Each of
/// them decides which keywords it supports.
@NullMarked
package io.massifdb.conninfo;

import org.jspecify.annotations.NullMarked;
