/// The extensions `pgcrypto` and `uuid-ossp`, on Bouncy Castle and Commons Codec. Random bytes come
/// from the session.
@NullMarked
package io.massifdb.expression.function.crypto;

import org.jspecify.annotations.NullMarked;
