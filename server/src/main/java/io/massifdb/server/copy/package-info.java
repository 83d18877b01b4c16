/** The text, CSV and binary formats of COPY: options, readers, and the places that errors name. */
@NullMarked
package io.massifdb.server.copy;

import org.jspecify.annotations.NullMarked;
