/**
 * The past for backups and change streams: changes between timestamps, holds and feeds, all reached
 * through {@link History}.
 */
@NullMarked
package io.massifdb.sqlengine.history;

import org.jspecify.annotations.NullMarked;
