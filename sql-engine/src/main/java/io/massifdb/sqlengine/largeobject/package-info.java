/** Large objects, stored in the key space. */
@NullMarked
package io.massifdb.sqlengine.largeobject;

import org.jspecify.annotations.NullMarked;
