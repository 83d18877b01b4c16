/// Hands each statement to the class that runs it. The commands that reach into many parts of the
/// session, such as DISCARD and EXECUTE, are here too.
@NullMarked
package io.massifdb.sqlengine.session.dispatch;

import org.jspecify.annotations.NullMarked;
