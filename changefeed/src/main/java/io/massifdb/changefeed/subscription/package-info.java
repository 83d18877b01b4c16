/// Subscriptions: the client side of logical replication (ADR 0111). A package imports only those
/// above it in this list.
///
/// - `source`: connection strings, the port to a publisher, and what is asked of one.
/// - `store`: the stored definitions, positions and reports.
/// - `apply`: turns the publisher's messages into writes.
/// - `worker`: the job that copies tables and follows the stream.
///
/// This package has the statements, which sessions reach through [NodeSubscriptions].
@NullMarked
package io.massifdb.changefeed.subscription;

import org.jspecify.annotations.NullMarked;
