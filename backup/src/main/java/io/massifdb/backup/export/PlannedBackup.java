package io.massifdb.backup.export;

import io.massifdb.cluster.job.JobDefinition;
import io.massifdb.kvapi.Timestamp;

/** A backup that has its place in a collection, and whose job is yet to be started. */
public record PlannedBackup(JobDefinition definition, String chain, String name, Timestamp end) {}
