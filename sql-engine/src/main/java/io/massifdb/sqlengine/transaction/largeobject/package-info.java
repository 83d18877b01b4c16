/// Large objects, stored in the key space and changed in the transaction.
@NullMarked
package io.massifdb.sqlengine.transaction.largeobject;

import org.jspecify.annotations.NullMarked;
