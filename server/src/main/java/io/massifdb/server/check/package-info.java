/** CHECK TABLE: checks a table against its indexes and constraints at one snapshot. */
@NullMarked
package io.massifdb.server.check;

import org.jspecify.annotations.NullMarked;
