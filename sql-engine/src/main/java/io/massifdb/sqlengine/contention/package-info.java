/**
 * Who was in a transaction's way. A range names the key and the other transaction; the gateway of
 * that one remembers its statements for a while ({@link
 * io.massifdb.sqlengine.contention.RecentTransactions}), and is asked for them only when there was
 * a conflict or a long wait.
 */
@NullMarked
package io.massifdb.sqlengine.contention;

import org.jspecify.annotations.NullMarked;
