/// Collects a node's diagnostics for a bug report. Nothing here may hold rows, keys, statements,
/// names of database objects or roles, or secrets.
@NullMarked
package io.massifdb.server.diagnostics;

import org.jspecify.annotations.NullMarked;
