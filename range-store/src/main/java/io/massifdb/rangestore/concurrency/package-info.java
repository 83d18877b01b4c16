/// Latches order the evaluation of requests, and locks order transactions. [LatchTable] and
/// [LockTable] never block; [ConcurrencyControl] adds the waiting.
@NullMarked
package io.massifdb.rangestore.concurrency;

import org.jspecify.annotations.NullMarked;
