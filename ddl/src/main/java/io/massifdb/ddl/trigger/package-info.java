/// The definition of triggers, which their table's descriptor holds. Read [Triggers] first.
@NullMarked
package io.massifdb.ddl.trigger;

import org.jspecify.annotations.NullMarked;
