package io.massifdb.simulation;

import java.util.concurrent.Callable;

/// A subcommand of `massif simulate` from a module that this one does not see, found by the service
/// loader. The class carries picocli's annotations.
public interface AdditionalSimulation extends Callable<Integer> {}
