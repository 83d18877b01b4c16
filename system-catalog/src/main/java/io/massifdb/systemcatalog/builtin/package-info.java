/// The built-in types, functions and access methods, with PostgreSQL's oids.
@NullMarked
package io.massifdb.systemcatalog.builtin;

import org.jspecify.annotations.NullMarked;
