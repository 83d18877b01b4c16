/**
 * The SQL shell: psql's options and backslash language over our JDBC driver.
 *
 * <p>{@link io.massifdb.shell.Shell} is the command and the API for programs that start a shell
 * themselves; the packages below are its internals. Bytes become lines in {@code input}, or are
 * typed in {@code terminal}. The interpreter in {@code script} cuts them into statements and
 * commands, which reach the server through {@code connection}, {@code copy} and {@code describe}.
 * What comes back is printed by {@code output}. Files, programs and the environment are reached
 * through {@code system}.
 */
@NullMarked
package io.massifdb.shell;

import org.jspecify.annotations.NullMarked;
