/** COPY in text, CSV and binary format, and the bulk loads behind it. */
@NullMarked
package io.massifdb.sqlengine.copy;

import org.jspecify.annotations.NullMarked;
