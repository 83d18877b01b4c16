/**
 * LISTEN and NOTIFY: a log of notifications in the key space, and its readers on every node with a
 * listener.
 */
@NullMarked
package io.massifdb.sqlengine.notification;

import org.jspecify.annotations.NullMarked;
