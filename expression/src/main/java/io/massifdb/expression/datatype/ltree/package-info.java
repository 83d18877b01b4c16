/// The extension `ltree`: paths of labels, patterns over them, and indexes of them. Each value is
/// its canonical text. The dot sorts before every character of a label, so paths sort as texts.
@NullMarked
package io.massifdb.expression.datatype.ltree;

import org.jspecify.annotations.NullMarked;
