/// Finds out what a statement does to its session, so that the driver can restore the session on
/// another node.
///
/// This package is not API: its classes are public only for the driver's other packages, and any
/// release may change or remove them.
@NullMarked
package io.massifdb.jdbc.internal.session;

import org.jspecify.annotations.NullMarked;
