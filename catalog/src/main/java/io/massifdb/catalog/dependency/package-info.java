/** What relies on the objects of the catalog: stored definitions, and cached plans. */
@NullMarked
package io.massifdb.catalog.dependency;

import org.jspecify.annotations.NullMarked;
