package io.massifdb.distribution.applications;

import java.util.Optional;

/// One installation of an application. It must listen only on loopback, and call no other host.
interface Application {
  /// Runs its migrations, starts its processes and creates what all clients share.
  void install(Site site, Api api) throws Exception;

  /// Sends the requests of one round. Clients call this at the same time.
  ///
  /// @param name of letters and digits, and of no other round
  /// @throws Api.Failure from the first request that fails, which ends the round
  void round(Api api, String name);

  /// How many rounds each client makes at the scale 1.
  int rounds();

  /// A query that counts the work which the application has yet to finish in the background.
  default Optional<String> backlog() {
    return Optional.empty();
  }
}
