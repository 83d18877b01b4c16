/// Runs what was read: statements, backslash commands and conditions.
@NullMarked
package io.massifdb.shell.script;

import org.jspecify.annotations.NullMarked;
