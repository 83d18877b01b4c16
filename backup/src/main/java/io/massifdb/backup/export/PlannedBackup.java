package io.massifdb.backup.export;

import io.massifdb.cluster.job.JobDefinition;
import io.massifdb.kvapi.Timestamp;

/// A backup whose chain and name are chosen, and whose job has not been started.
public record PlannedBackup(JobDefinition definition, String chain, String name, Timestamp end) {}
