/// Where the value of an option comes from: the command line, else the environment, else the
/// configuration file. Also how durations and sizes are written.
@NullMarked
package io.massifdb.server.command.config;

import org.jspecify.annotations.NullMarked;
