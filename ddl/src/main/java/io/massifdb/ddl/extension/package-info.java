/// CREATE, ALTER and DROP of extensions and of text search configurations.
@NullMarked
package io.massifdb.ddl.extension;

import org.jspecify.annotations.NullMarked;
