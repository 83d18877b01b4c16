/// Interfaces between modules that may not import each other: `txn-layer`, `range-store`,
/// `expression` and `server`. The `server` module wires them.
@NullMarked
package io.massifdb.kvapi.port;

import org.jspecify.annotations.NullMarked;
