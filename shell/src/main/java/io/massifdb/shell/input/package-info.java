/// From bytes to lines, statements and arguments: encodings, lexers and variables.
@NullMarked
package io.massifdb.shell.input;

import org.jspecify.annotations.NullMarked;
