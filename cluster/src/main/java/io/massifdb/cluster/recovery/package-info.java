/// Plans the recovery from a lost majority, without touching a file. Start with [RecoveryPlan].
@NullMarked
package io.massifdb.cluster.recovery;

import org.jspecify.annotations.NullMarked;
