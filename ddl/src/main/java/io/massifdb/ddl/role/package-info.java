/// Roles, their login options, and what they own.
@NullMarked
package io.massifdb.ddl.role;

import org.jspecify.annotations.NullMarked;
