/** The actions and deferred checks of foreign keys, and CHECK TABLE. */
@NullMarked
package io.massifdb.sqlengine.constraint;

import org.jspecify.annotations.NullMarked;
