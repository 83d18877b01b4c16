/// Runs a fragment of a plan for a gateway, and buffers its rows until they are pulled. Start with
/// [FragmentFlow].
@NullMarked
package io.massifdb.execution.flow.worker;

import org.jspecify.annotations.NullMarked;
