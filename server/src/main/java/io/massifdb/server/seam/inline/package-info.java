/// Event loops that run short work on the thread that read the request for it (ADR 0059).
///
/// An [io.massifdb.server.seam.inline.InlineLoop] is a virtual thread. It takes turns with its
/// guests, which are virtual threads too, on one [io.massifdb.server.seam.inline.Carrier]. When a
/// guest keeps the carrier's thread too long, the [io.massifdb.server.seam.inline.Watchdog] moves
/// the loop to another thread. [io.massifdb.server.seam.inline.InlineScheduler] is the way in.
@NullMarked
package io.massifdb.server.seam.inline;

import org.jspecify.annotations.NullMarked;
