/**
 * The HTTP port of a node: {@code /health}, {@code /metrics} in Prometheus text, and the console.
 * {@code StaticFiles} serves its pages, {@code ApiRoutes} its JSON, and {@code HttpLogin} decides
 * who may ask.
 */
@NullMarked
package io.massifdb.server.console;

import org.jspecify.annotations.NullMarked;
