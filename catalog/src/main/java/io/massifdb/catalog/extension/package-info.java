/// What a database has installed: extensions, and configurations of text search.
@NullMarked
package io.massifdb.catalog.extension;

import org.jspecify.annotations.NullMarked;
