/// The HTTP port of a node: `/health`, `/metrics` in Prometheus text, and the console.
/// `StaticFiles` serves its pages, `ApiRoutes` its JSON, and `HttpLogin` decides who may ask.
@NullMarked
package io.massifdb.server.console;

import org.jspecify.annotations.NullMarked;
