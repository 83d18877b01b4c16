/// Where an embedded node keeps its data: in a folder, or nowhere that outlasts the process.
@NullMarked
package io.massifdb.server.embedded.storage;

import org.jspecify.annotations.NullMarked;
