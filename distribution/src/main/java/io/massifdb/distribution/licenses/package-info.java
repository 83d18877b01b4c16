/// Collects the licences of the bundled jars when the build makes an installation.
///
/// It reads only the jars, their poms in the local Maven repository, and
/// `distribution/src/main/licenses`, which says what the jars do not say themselves.
@NullMarked
package io.massifdb.distribution.licenses;

import org.jspecify.annotations.NullMarked;
