/**
 * The sessions of the cluster as others see them: who is connected to which node and what he does,
 * and signals that end statements and sessions.
 */
@NullMarked
package io.massifdb.sqlengine.backend;

import org.jspecify.annotations.NullMarked;
