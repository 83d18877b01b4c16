/// Turns the feed of committed changes into the transactions that a set of publications publishes.
/// Start with [io.massifdb.sqlengine.replication.decode.Decoder].
@NullMarked
package io.massifdb.sqlengine.replication.decode;

import org.jspecify.annotations.NullMarked;
