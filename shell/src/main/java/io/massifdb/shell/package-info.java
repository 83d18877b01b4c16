/// The SQL shell: psql's options and backslash language over our JDBC driver.
///
/// [io.massifdb.shell.Shell] is the command and the API for programs that start a shell themselves;
/// the packages below are its internals. Bytes become lines in `input`, or are typed in `terminal`.
/// The interpreter in `script` cuts them into statements and commands, which reach the server
/// through `connection`, `copy` and `describe`. What comes back is printed by `output`. Files,
/// programs and the environment are reached through `system`.
@NullMarked
package io.massifdb.shell;

import org.jspecify.annotations.NullMarked;
