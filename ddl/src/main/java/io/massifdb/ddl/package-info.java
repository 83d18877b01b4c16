/// CREATE, ALTER and DROP, and the catalog's life in the cluster.
///
/// A statement takes a [DdlContext] and returns a [SchemaChange]: the next catalog snapshot, and
/// what must follow in the data. The session keeps that snapshot until it commits, and does the
/// work. The packages that compute changes do no I/O. Lowest first: this one, `definition`, one
/// package per kind of object, `cascade`, the kinds whose removal cascades (`routine`,
/// `extension`), and `statement`.
///
/// `store` validates a transaction's changes against concurrent ones, writes the descriptors and
/// announces them to all nodes. DDL must resolve by name, in the snapshot that it is given, each
/// object that it makes something depend on: those lookups are what is validated. `gc` removes
/// dropped data. The module `sql-locks` keeps DDL and the users of its objects apart.
@NullMarked
package io.massifdb.ddl;

import org.jspecify.annotations.NullMarked;
