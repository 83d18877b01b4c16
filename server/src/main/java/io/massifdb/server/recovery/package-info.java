/**
 * Plans the recovery from a lost majority and says what it may lose, without touching a file. Read
 * {@link io.massifdb.server.recovery.RecoveryPlan} first.
 */
@NullMarked
package io.massifdb.server.recovery;

import org.jspecify.annotations.NullMarked;
