/// Sequences, and the serial and identity columns that own them.
@NullMarked
package io.massifdb.ddl.sequence;

import org.jspecify.annotations.NullMarked;
