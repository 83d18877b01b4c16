/// Other projects' applications, unmodified, as tests. Read [ApplicationsIT] first.
///
/// An [Application] says how it is installed at a [Site], and what a client does in one round
/// through its [Api]. [Load] runs the rounds, and is the same for all of them.
@NullMarked
package io.massifdb.distribution.applications;

import org.jspecify.annotations.NullMarked;
