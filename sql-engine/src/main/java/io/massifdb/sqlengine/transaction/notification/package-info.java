/// Carries out LISTEN, UNLISTEN and NOTIFY when the transaction commits.
@NullMarked
package io.massifdb.sqlengine.transaction.notification;

import org.jspecify.annotations.NullMarked;
