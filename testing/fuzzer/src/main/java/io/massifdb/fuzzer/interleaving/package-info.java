/// Generates interleavings of concurrent transactions and checks their outcomes.
@NullMarked
package io.massifdb.fuzzer.interleaving;

import org.jspecify.annotations.NullMarked;
