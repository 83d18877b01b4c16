/**
 * A session's transaction as SQL sees it: its states, commands, commit, retries, and table and
 * advisory locks.
 */
@NullMarked
package io.massifdb.sqlengine.transaction;

import org.jspecify.annotations.NullMarked;
