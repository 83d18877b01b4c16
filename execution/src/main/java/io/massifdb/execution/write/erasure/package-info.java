/// Lets the ranges delete the rows of a large DELETE by themselves (ADR 0184). Read
/// [io.massifdb.execution.write.erasure.ErasingScan] first.
@NullMarked
package io.massifdb.execution.write.erasure;

import org.jspecify.annotations.NullMarked;
