/**
 * What a reader of history asks a range, and what it gets: the committed versions between two
 * timestamps. Start with {@link ChangeQuery}.
 */
@NullMarked
package io.massifdb.kvapi.changes;

import org.jspecify.annotations.NullMarked;
