/// GRANT, REVOKE and default privileges.
@NullMarked
package io.massifdb.ddl.grant;

import org.jspecify.annotations.NullMarked;
