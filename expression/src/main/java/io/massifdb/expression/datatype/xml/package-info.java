/// The type `xml`: texts that are checked to be well-formed, and stored as they are.
@NullMarked
package io.massifdb.expression.datatype.xml;

import org.jspecify.annotations.NullMarked;
