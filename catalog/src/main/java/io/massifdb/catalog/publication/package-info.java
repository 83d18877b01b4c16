/// What publications mean for a table: whether it is published, with which columns and rows, and by
/// which replica identity. Start with [io.massifdb.catalog.publication.PublishedTable].
@NullMarked
package io.massifdb.catalog.publication;

import org.jspecify.annotations.NullMarked;
