/// Admits clients to sessions: password checks, delays after failed logins, and connection limits.
@NullMarked
package io.massifdb.server.login;

import org.jspecify.annotations.NullMarked;
