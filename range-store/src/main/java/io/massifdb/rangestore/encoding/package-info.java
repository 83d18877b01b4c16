/// What the engine formats of a range share: the coding of numbers and bytes, and the keys of a
/// range's unversioned entries.
@NullMarked
package io.massifdb.rangestore.encoding;

import org.jspecify.annotations.NullMarked;
