/**
 * What a running node does about replicas that differ, corrupt files and a full disk. {@link
 * io.massifdb.server.repair.Repairs} holds the parts together.
 */
@NullMarked
package io.massifdb.server.repair;

import org.jspecify.annotations.NullMarked;
