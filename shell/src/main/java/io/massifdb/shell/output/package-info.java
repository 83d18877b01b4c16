/// Results, errors and progress as text, and the places that they are written to.
@NullMarked
package io.massifdb.shell.output;

import org.jspecify.annotations.NullMarked;
