/// Collects the changes to foreign keys that can be judged only when a statement has ended. Start
/// with [ReferenceEvents].
@NullMarked
package io.massifdb.execution.reference;

import org.jspecify.annotations.NullMarked;
