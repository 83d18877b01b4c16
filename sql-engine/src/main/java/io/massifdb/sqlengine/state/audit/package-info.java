/// The audit log: who logged in, was refused, or changed definitions, roles and privileges.
@NullMarked
package io.massifdb.sqlengine.state.audit;

import org.jspecify.annotations.NullMarked;
