/// How much memory a process takes of its machine or container, and how its nodes divide that.
/// docs/operations/capacity.md has the rules.
@NullMarked
package io.massifdb.server.memory;

import org.jspecify.annotations.NullMarked;
