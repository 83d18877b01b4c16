/// The statements that concern several kinds of objects.
@NullMarked
package io.massifdb.ddl.statement;

import org.jspecify.annotations.NullMarked;
