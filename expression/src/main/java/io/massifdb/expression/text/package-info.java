/// Plain strings: quoting, encodings, and operations on long texts that can be cancelled.
@NullMarked
package io.massifdb.expression.text;

import org.jspecify.annotations.NullMarked;
