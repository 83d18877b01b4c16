/// Enums, composite types, domains and casts.
@NullMarked
package io.massifdb.ddl.type;

import org.jspecify.annotations.NullMarked;
