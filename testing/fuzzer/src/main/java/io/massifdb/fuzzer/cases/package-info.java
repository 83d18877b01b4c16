/// The form of a generated case, the random choices that make it, and the reducer that shrinks it.
@NullMarked
package io.massifdb.fuzzer.cases;

import org.jspecify.annotations.NullMarked;
