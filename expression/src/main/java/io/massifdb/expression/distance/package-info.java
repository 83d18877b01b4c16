/// The sums that distances between embeddings are made of. [Kernels#best] computes them with the
/// processor's vector instructions where the JVM offers those, and with plain loops elsewhere.
@NullMarked
package io.massifdb.expression.distance;

import org.jspecify.annotations.NullMarked;
