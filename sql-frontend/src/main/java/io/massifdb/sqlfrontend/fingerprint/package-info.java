/// Takes the constants out of a statement, so that similar statements share a plan.
@NullMarked
package io.massifdb.sqlfrontend.fingerprint;

import org.jspecify.annotations.NullMarked;
