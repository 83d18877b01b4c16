/// How operators reach the data of their transaction. Start with [DataAccess].
@NullMarked
package io.massifdb.execution.access;

import org.jspecify.annotations.NullMarked;
