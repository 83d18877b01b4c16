/// Turns the feed of committed changes into the transactions that a set of publications publishes.
/// Start with [Decoder].
@NullMarked
package io.massifdb.changefeed.decode;

import org.jspecify.annotations.NullMarked;
