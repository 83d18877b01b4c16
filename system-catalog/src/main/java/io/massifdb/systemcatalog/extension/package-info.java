/// The catalogs of extensions and of text search, and the names of their objects.
@NullMarked
package io.massifdb.systemcatalog.extension;

import org.jspecify.annotations.NullMarked;
