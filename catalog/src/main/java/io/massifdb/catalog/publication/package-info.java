/// Derives from the publications whether a table is published, with which columns and rows, and by
/// which replica identity. Start with [PublishedTable].
@NullMarked
package io.massifdb.catalog.publication;

import org.jspecify.annotations.NullMarked;
