/// Evaluates requests against MVCC data and turns them into answers and writes. The replica holds
/// the latches meanwhile, and does all waiting for other transactions. Read [Evaluator] first.
@NullMarked
package io.massifdb.rangestore.evaluation;

import org.jspecify.annotations.NullMarked;
