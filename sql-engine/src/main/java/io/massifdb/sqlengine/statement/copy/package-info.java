/// COPY from and to the client, in text, CSV and binary format.
@NullMarked
package io.massifdb.sqlengine.statement.copy;

import org.jspecify.annotations.NullMarked;
