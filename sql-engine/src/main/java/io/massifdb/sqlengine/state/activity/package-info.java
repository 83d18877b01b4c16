/// Tracks what each session of this node is doing, so that other sessions can see it and signal it.
@NullMarked
package io.massifdb.sqlengine.state.activity;

import org.jspecify.annotations.NullMarked;
