/// Parses `jdbc:massif:` URLs and the driver's properties.
///
/// This package is not API: its classes are public only for the driver's other packages, and any
/// release may change or remove them.
@NullMarked
package io.massifdb.jdbc.internal.url;

import org.jspecify.annotations.NullMarked;
