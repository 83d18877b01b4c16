/// Stores the notifications of NOTIFY in a log in the key space, and reads it on every node that
/// has a listener.
@NullMarked
package io.massifdb.sqlengine.state.notification;

import org.jspecify.annotations.NullMarked;
