/// The list of prepared transactions in the system range, with the table locks that they hold
/// (R17).
@NullMarked
package io.massifdb.sqllocks.prepared;

import org.jspecify.annotations.NullMarked;
