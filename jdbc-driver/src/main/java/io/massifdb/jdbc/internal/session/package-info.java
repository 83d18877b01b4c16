/// What the server reports of a session, and which statements of a text end its transaction.
///
/// This package is not API: its classes are public only for the driver's other packages, and any
/// release may change or remove them.
@NullMarked
package io.massifdb.jdbc.internal.session;

import org.jspecify.annotations.NullMarked;
