/// The operating system as the shell sees it: arguments, environment, files and programs.
@NullMarked
package io.massifdb.shell.system;

import org.jspecify.annotations.NullMarked;
