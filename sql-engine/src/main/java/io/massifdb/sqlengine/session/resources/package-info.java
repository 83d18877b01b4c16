/// Offers the state of a session to SQL functions and system tables.
@NullMarked
package io.massifdb.sqlengine.session.resources;

import org.jspecify.annotations.NullMarked;
