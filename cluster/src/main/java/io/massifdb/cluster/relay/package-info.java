/// Messages take a detour through a third node while the link between two nodes is cut or slow.
/// [io.massifdb.cluster.relay.RelayingTransport] wraps the transport, so simulated and embedded
/// nodes run the same code as real ones.
///
/// | node | class | job |
/// |---|---|---|
/// | origin | `Link` | sends on the present route |
/// | origin | `LinkWatch`, `RouteChoice` | probe the routes while a link is in doubt, and choose one |
/// | relay | `Forwarding` | passes envelopes on, over one direct link |
/// | target | `Reception`, `Arrivals` | admit the origin, and drop what a former route still delivers |
@NullMarked
package io.massifdb.cluster.relay;

import org.jspecify.annotations.NullMarked;
