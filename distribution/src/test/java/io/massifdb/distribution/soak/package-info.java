/// The soak, with the work that runs beside its loads and the judges of its records.
/// `docs/internals/soak.md` describes it.
@NullMarked
package io.massifdb.distribution.soak;

import org.jspecify.annotations.NullMarked;
