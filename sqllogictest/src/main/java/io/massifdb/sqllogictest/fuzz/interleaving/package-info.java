/// Generates interleavings of concurrent transactions and checks their outcomes.
@NullMarked
package io.massifdb.sqllogictest.fuzz.interleaving;

import org.jspecify.annotations.NullMarked;
