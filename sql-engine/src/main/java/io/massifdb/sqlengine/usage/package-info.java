/**
 * The figures behind the {@code pg_stat_} views. Each node counts in memory what it runs ({@link
 * io.massifdb.sqlengine.usage.NodeUsage}), and a session that reads a view asks all nodes and adds
 * their answers up ({@link io.massifdb.sqlengine.usage.SessionStatistics}).
 */
@NullMarked
package io.massifdb.sqlengine.usage;

import org.jspecify.annotations.NullMarked;
