/// COPY between the server and files, programs, standard streams or the lines of a script.
@NullMarked
package io.massifdb.shell.copy;

import org.jspecify.annotations.NullMarked;
