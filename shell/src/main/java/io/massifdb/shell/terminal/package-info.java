/// The interactive shell on JLine: editing, history, completion and the pager.
@NullMarked
package io.massifdb.shell.terminal;

import org.jspecify.annotations.NullMarked;
