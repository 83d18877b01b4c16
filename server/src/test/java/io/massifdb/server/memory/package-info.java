@NullMarked
package io.massifdb.server.memory;

import org.jspecify.annotations.NullMarked;
