/// The parts of a session or node that know no transaction. This package holds the few definitions
/// that all of them share.
@NullMarked
package io.massifdb.sqlengine.state;

import org.jspecify.annotations.NullMarked;
