/// The operators of INSERT, UPDATE and DELETE on one table or view, with ON CONFLICT. Start with
/// [WritingOperator].
@NullMarked
package io.massifdb.execution.write;

import org.jspecify.annotations.NullMarked;
