/// The statements that show, start and control jobs. Backups come in through [BackupStatements].
@NullMarked
package io.massifdb.sqlengine.statement.job;

import org.jspecify.annotations.NullMarked;
