/// The extension `fuzzystrmatch`: edit distances and phonetic codes.
@NullMarked
package io.massifdb.expression.function.fuzzy;

import org.jspecify.annotations.NullMarked;
