/// Password authentication: SCRAM-SHA-256 with channel binding, SASLprep, and md5 hashes.
@NullMarked
package io.massifdb.pgwire.auth;

import org.jspecify.annotations.NullMarked;
