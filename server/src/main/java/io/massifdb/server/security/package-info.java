/// Who may use a node's RPC port, its HTTP port and its files. SQL logins are decided elsewhere.
@NullMarked
package io.massifdb.server.security;

import org.jspecify.annotations.NullMarked;
