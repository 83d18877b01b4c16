/// The answers of the console's `/api` routes, as records that become JSON. Health, charts and the
/// map come from the node's memory; the rest from SQL views, read as the logged-in user.
@NullMarked
package io.massifdb.server.console.api;

import org.jspecify.annotations.NullMarked;
