/// Erasures, each of which stands for the deletions of many neighbouring rows: their format, and
/// the view of the engine in which readers find those deletions as ordinary versions. Read
/// [io.massifdb.rangestore.erasures.ErasedRows] first.
@NullMarked
package io.massifdb.rangestore.erasures;

import org.jspecify.annotations.NullMarked;
