/// The references by id in the text of stored definitions.
@NullMarked
package io.massifdb.catalog.dependency;

import org.jspecify.annotations.NullMarked;
