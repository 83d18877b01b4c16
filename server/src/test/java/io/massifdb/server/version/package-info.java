@NullMarked
package io.massifdb.server.version;

import org.jspecify.annotations.NullMarked;
