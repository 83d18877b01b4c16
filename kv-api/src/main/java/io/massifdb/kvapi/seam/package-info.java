/// The only access to time, randomness, threads, network, disk and the storage engine. Each
/// interface has a production and a simulated implementation, so a whole cluster can run from one
/// seed.
@NullMarked
package io.massifdb.kvapi.seam;

import org.jspecify.annotations.NullMarked;
