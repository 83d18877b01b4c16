/// The internals of the driver.
///
/// This package is not API: its classes are public only for the driver's other packages, and any
/// release may change or remove them.
@NullMarked
package io.massifdb.jdbc.internal;

import org.jspecify.annotations.NullMarked;
