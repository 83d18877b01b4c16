/// Admission control: which statement, request or background job of a node may compute now. Loops
/// call [io.massifdb.kvapi.admission.Work#checkpoint]; [io.massifdb.kvapi.admission.Admission]
/// explains the rest.
@NullMarked
package io.massifdb.kvapi.admission;

import org.jspecify.annotations.NullMarked;
