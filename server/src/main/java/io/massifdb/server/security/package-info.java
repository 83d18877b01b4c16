/// Access control for a node's RPC port, HTTP port and files. The package `login` handles SQL
/// logins.
@NullMarked
package io.massifdb.server.security;

import org.jspecify.annotations.NullMarked;
