/// The extension `ltree`: paths of labels, patterns over them, and indexes of them. Each value is
/// its canonical text, with a slash for each hyphen. The dot then sorts before every character of a
/// label, so paths sort as texts.
@NullMarked
package io.massifdb.expression.datatype.ltree;

import org.jspecify.annotations.NullMarked;
