/// The timestamp oracle, which orders all transactions (R1, R2). [TimestampOracle] is its core and
/// does no I/O. [OracleServer] runs it on the leaseholder of the system range, and every node
/// allocates timestamps through an [OracleClient]. The oracle also evicts silent gateways (R13).
@NullMarked
package io.massifdb.txnlayer.oracle;

import org.jspecify.annotations.NullMarked;
