/// The cluster of `massif demo`, with what its console can start: faults and a bank load.
@NullMarked
package io.massifdb.distribution.demo;

import org.jspecify.annotations.NullMarked;
